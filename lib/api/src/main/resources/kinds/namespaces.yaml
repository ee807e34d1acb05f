group: ""
version: v1
kind: Namespace
plural: namespaces
singular: namespace
shortNames: [ns]
namespaced: false
schema: io.k8s.api.core.v1.Namespace
selectableFields: [status.phase]
subresources:
- {name: status, group: "", version: v1, kind: Namespace, verbs: [get, patch, update]}
- {name: finalize, group: "", version: v1, kind: Namespace, verbs: [update]}
columns:
- {name: Status, path: "/status/phase", type: string, description: "The status of the namespace."}
creationRank: 10
code:
  defaults: dev.troupe.api.defaults.NamespaceDefaults#apply
  validation: dev.troupe.api.validation.core.NamespaceValidation
  strategy: dev.troupe.resource.namespace.NamespaceStrategy
  controller: dev.troupe.resource.namespace.NamespaceController
