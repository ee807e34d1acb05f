group: ""
version: v1
kind: LimitRange
plural: limitranges
singular: limitrange
shortNames: [limits]
namespaced: true
schema: io.k8s.api.core.v1.LimitRange
creationRank: 80
code:
  defaults: dev.troupe.api.defaults.LimitRangeDefaults#apply
  validation: dev.troupe.api.validation.core.LimitRangeValidation
  printer: dev.troupe.apiserver.table.SettingPrinters#limitRange
