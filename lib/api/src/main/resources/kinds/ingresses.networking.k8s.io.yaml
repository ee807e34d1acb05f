group: networking.k8s.io
version: v1
kind: Ingress
plural: ingresses
singular: ingress
shortNames: [ing]
namespaced: true
schema: io.k8s.api.networking.v1.Ingress
subresources:
- {name: status, group: networking.k8s.io, version: v1, kind: Ingress, verbs: [get, patch, update]}
code:
  validation: dev.troupe.api.validation.networking.IngressValidation
  warnings: dev.troupe.api.validation.networking.IngressWarnings
  printer: dev.troupe.apiserver.table.IngressPrinter
  strategy: dev.troupe.service.strategy.IngressStrategy
