group: ""
version: v1
kind: PersistentVolumeClaim
plural: persistentvolumeclaims
singular: persistentvolumeclaim
shortNames: [pvc]
namespaced: true
schema: io.k8s.api.core.v1.PersistentVolumeClaim
subresources:
- {name: status, group: "", version: v1, kind: PersistentVolumeClaim, verbs: [get, patch, update]}
creationRank: 180
code:
  defaults: dev.troupe.api.defaults.StorageDefaults#claim
  validation: dev.troupe.api.validation.storage.PersistentVolumeClaimValidation
  warnings: dev.troupe.api.validation.storage.StorageWarnings#CLAIM
  printer: dev.troupe.apiserver.table.PersistentVolumePrinters#claim
  strategy: dev.troupe.storage.binder.ClaimStrategy
