group: storage.k8s.io
version: v1
kind: StorageClass
plural: storageclasses
singular: storageclass
shortNames: [sc]
namespaced: false
schema: io.k8s.api.storage.v1.StorageClass
creationRank: 70
code:
  defaults: dev.troupe.api.defaults.StorageDefaults#storageClass
  validation: dev.troupe.api.validation.storage.StorageClassValidation
  warnings: dev.troupe.api.validation.pod.SchedulingWarnings#STORAGE_CLASS
  printer: dev.troupe.apiserver.table.StoragePrinters#storageClass
