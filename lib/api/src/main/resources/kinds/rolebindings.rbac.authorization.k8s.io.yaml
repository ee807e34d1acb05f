group: rbac.authorization.k8s.io
version: v1
kind: RoleBinding
plural: rolebindings
singular: rolebinding
namespaced: true
schema: io.k8s.api.rbac.v1.RoleBinding
