group: ""
version: v1
kind: Endpoints
plural: endpoints
singular: endpoints
shortNames: [ep]
namespaced: true
schema: io.k8s.api.core.v1.Endpoints
code:
  defaults: dev.troupe.api.defaults.ServiceDefaults#endpoints
  validation: dev.troupe.api.validation.networking.EndpointsValidation
  warnings: dev.troupe.api.validation.networking.EndpointsWarnings
  printer: dev.troupe.apiserver.table.EndpointsPrinter
