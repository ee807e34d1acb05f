group: rbac.authorization.k8s.io
version: v1
kind: ClusterRoleBinding
plural: clusterrolebindings
singular: clusterrolebinding
namespaced: false
schema: io.k8s.api.rbac.v1.ClusterRoleBinding
creationRank: 130
code:
  defaults: dev.troupe.api.defaults.RbacDefaults#binding
  validation: dev.troupe.api.validation.access.RoleBindingValidation#CLUSTER_ROLE_BINDING
  printer: dev.troupe.apiserver.table.AccessPrinters#binding
  strategy: dev.troupe.resource.rbac.RbacStrategy
