group: ""
version: v1
kind: ResourceQuota
plural: resourcequotas
singular: resourcequota
shortNames: [quota]
namespaced: true
schema: io.k8s.api.core.v1.ResourceQuota
subresources:
- {name: status, group: "", version: v1, kind: ResourceQuota, verbs: [get, patch, update]}
creationRank: 90
code:
  validation: dev.troupe.api.validation.core.ResourceQuotaValidation
  warnings: dev.troupe.api.validation.core.QuotaWarnings
  printer: dev.troupe.apiserver.table.QuotaPrinters#quota
