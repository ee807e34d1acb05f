group: ""
version: v1
kind: Service
plural: services
singular: service
shortNames: [svc]
categories: [all]
namespaced: true
schema: io.k8s.api.core.v1.Service
selectableFields: [spec.clusterIP, spec.type]
subresources:
- {name: status, group: "", version: v1, kind: Service, verbs: [get, patch, update]}
- {name: proxy, group: "", version: v1, kind: ServiceProxyOptions, verbs: [create, delete, get, patch, update]}
creationRank: 190
code:
  defaults: dev.troupe.api.defaults.ServiceDefaults#service
  validation: dev.troupe.api.validation.networking.ServiceValidation
  warnings: dev.troupe.api.validation.networking.ServiceWarnings#SERVICE
  printer: dev.troupe.apiserver.table.ServicePrinter
  strategy: dev.troupe.service.strategy.ServiceStrategy
