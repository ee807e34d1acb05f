group: flowcontrol.apiserver.k8s.io
version: v1
kind: PriorityLevelConfiguration
plural: prioritylevelconfigurations
singular: prioritylevelconfiguration
namespaced: false
schema: io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration
subresources:
- {name: status, group: flowcontrol.apiserver.k8s.io, version: v1, kind: PriorityLevelConfiguration, verbs: [get, patch, update]}
