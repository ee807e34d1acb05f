group: rbac.authorization.k8s.io
version: v1
kind: Role
plural: roles
singular: role
namespaced: true
schema: io.k8s.api.rbac.v1.Role
