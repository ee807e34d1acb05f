group: networking.k8s.io
version: v1
kind: ServiceCIDR
plural: servicecidrs
singular: servicecidr
namespaced: false
schema: io.k8s.api.networking.v1.ServiceCIDR
subresources:
- {name: status, group: networking.k8s.io, version: v1, kind: ServiceCIDR, verbs: [get, patch, update]}
fields:
  keptByStatus: [labels, annotations, finalizers, ownerReferences]
code:
  validation: dev.troupe.api.validation.networking.ServiceCidrValidation
  printer: dev.troupe.apiserver.table.ServiceCidrPrinter
  strategy: dev.troupe.service.strategy.ServiceCidrStrategy
