group: storage.k8s.io
version: v1
kind: CSIStorageCapacity
plural: csistoragecapacities
singular: csistoragecapacity
namespaced: true
schema: io.k8s.api.storage.v1.CSIStorageCapacity
updatesNeedVersion: true
code:
  validation: dev.troupe.api.validation.storage.CsiStorageCapacityValidation
  warnings: dev.troupe.api.validation.pod.SchedulingWarnings#STORAGE_CAPACITY
  printer: dev.troupe.apiserver.table.StoragePrinters#csiStorageCapacity
