group: discovery.k8s.io
version: v1
kind: EndpointSlice
plural: endpointslices
singular: endpointslice
namespaced: true
schema: io.k8s.api.discovery.v1.EndpointSlice
code:
  defaults: dev.troupe.api.defaults.ServiceDefaults#slice
  validation: dev.troupe.api.validation.networking.EndpointsValidation
  warnings: dev.troupe.api.validation.networking.EndpointSliceWarnings
  printer: dev.troupe.apiserver.table.EndpointSlicePrinter
  strategy: dev.troupe.service.strategy.EndpointSliceStrategy
