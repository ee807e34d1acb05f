group: ""
version: v1
kind: Endpoints
plural: endpoints
singular: endpoints
shortNames: [ep]
namespaced: true
schema: io.k8s.api.core.v1.Endpoints
