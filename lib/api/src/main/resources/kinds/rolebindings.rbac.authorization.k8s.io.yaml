group: rbac.authorization.k8s.io
version: v1
kind: RoleBinding
plural: rolebindings
singular: rolebinding
namespaced: true
schema: io.k8s.api.rbac.v1.RoleBinding
creationRank: 140
code:
  defaults: dev.troupe.api.defaults.RbacDefaults#binding
  validation: dev.troupe.api.validation.access.RoleBindingValidation#ROLE_BINDING
  printer: dev.troupe.apiserver.table.AccessPrinters#binding
  strategy: dev.troupe.resource.rbac.RbacStrategy
