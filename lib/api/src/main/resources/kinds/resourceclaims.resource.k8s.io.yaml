group: resource.k8s.io
version: v1
kind: ResourceClaim
plural: resourceclaims
singular: resourceclaim
namespaced: true
schema: io.k8s.api.resource.v1.ResourceClaim
subresources:
- {name: status, group: resource.k8s.io, version: v1, kind: ResourceClaim, verbs: [get, patch, update]}
fields:
  keptByStatus: [labels, annotations, finalizers, ownerReferences]
code:
  defaults: dev.troupe.api.defaults.DeviceDefaults#claim
  validation: dev.troupe.api.validation.device.ResourceClaimValidation
  printer: dev.troupe.apiserver.table.ResourceClaimPrinter
  strategy: dev.troupe.resource.device.ResourceClaimStrategy
