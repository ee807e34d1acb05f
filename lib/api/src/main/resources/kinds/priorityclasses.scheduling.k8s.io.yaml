group: scheduling.k8s.io
version: v1
kind: PriorityClass
plural: priorityclasses
singular: priorityclass
shortNames: [pc]
namespaced: false
schema: io.k8s.api.scheduling.v1.PriorityClass
