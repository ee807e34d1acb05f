group: ""
version: v1
kind: PersistentVolume
plural: persistentvolumes
singular: persistentvolume
shortNames: [pv]
namespaced: false
schema: io.k8s.api.core.v1.PersistentVolume
subresources:
- {name: status, group: "", version: v1, kind: PersistentVolume, verbs: [get, patch, update]}
creationRank: 170
code:
  defaults: dev.troupe.api.defaults.StorageDefaults#volume
  validation: dev.troupe.api.validation.storage.PersistentVolumeValidation
  warnings: dev.troupe.api.validation.storage.StorageWarnings#VOLUME
  printer: dev.troupe.apiserver.table.PersistentVolumePrinters#volume
  strategy: dev.troupe.storage.binder.ProtectedStrategy#volumes
