group: rbac.authorization.k8s.io
version: v1
kind: ClusterRoleBinding
plural: clusterrolebindings
singular: clusterrolebinding
namespaced: false
schema: io.k8s.api.rbac.v1.ClusterRoleBinding
