group: ""
version: v1
kind: LimitRange
plural: limitranges
singular: limitrange
shortNames: [limits]
namespaced: true
schema: io.k8s.api.core.v1.LimitRange
