group: rbac.authorization.k8s.io
version: v1
kind: Role
plural: roles
singular: role
namespaced: true
schema: io.k8s.api.rbac.v1.Role
creationRank: 120
code:
  validation: dev.troupe.api.validation.access.RoleValidation#ROLE
  printer: dev.troupe.apiserver.table.AccessPrinters#role
  strategy: dev.troupe.resource.rbac.RbacStrategy
