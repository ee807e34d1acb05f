group: rbac.authorization.k8s.io
version: v1
kind: ClusterRole
plural: clusterroles
singular: clusterrole
namespaced: false
schema: io.k8s.api.rbac.v1.ClusterRole
creationRank: 110
code:
  validation: dev.troupe.api.validation.access.RoleValidation#CLUSTER_ROLE
  printer: dev.troupe.apiserver.table.AccessPrinters#role
  strategy: dev.troupe.resource.rbac.RbacStrategy
