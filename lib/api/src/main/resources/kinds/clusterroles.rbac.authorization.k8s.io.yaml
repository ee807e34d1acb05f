group: rbac.authorization.k8s.io
version: v1
kind: ClusterRole
plural: clusterroles
singular: clusterrole
namespaced: false
schema: io.k8s.api.rbac.v1.ClusterRole
