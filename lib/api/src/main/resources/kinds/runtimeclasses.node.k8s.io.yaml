group: node.k8s.io
version: v1
kind: RuntimeClass
plural: runtimeclasses
singular: runtimeclass
namespaced: false
schema: io.k8s.api.node.v1.RuntimeClass
updatesNeedVersion: true
columns:
- {name: Handler, path: /handler, type: string, description: The runtime handler for containers of the class.}
creationRank: 40
code:
  validation: dev.troupe.api.validation.core.RuntimeClassValidation
  warnings: dev.troupe.api.validation.pod.SchedulingWarnings#RUNTIME_CLASS
