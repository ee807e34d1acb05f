group: ""
version: v1
kind: ConfigMap
plural: configmaps
singular: configmap
shortNames: [cm]
namespaced: true
schema: io.k8s.api.core.v1.ConfigMap
creationRank: 150
code:
  validation: dev.troupe.api.validation.core.ConfigMapValidation
  printer: dev.troupe.apiserver.table.SettingPrinters#configMap
  strategy: dev.troupe.dns.ConfigMapStrategy
