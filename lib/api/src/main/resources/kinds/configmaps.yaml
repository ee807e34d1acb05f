group: ""
version: v1
kind: ConfigMap
plural: configmaps
singular: configmap
shortNames: [cm]
namespaced: true
schema: io.k8s.api.core.v1.ConfigMap
