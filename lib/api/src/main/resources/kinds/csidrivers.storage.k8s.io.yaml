group: storage.k8s.io
version: v1
kind: CSIDriver
plural: csidrivers
singular: csidriver
namespaced: false
schema: io.k8s.api.storage.v1.CSIDriver
updatesNeedVersion: true
code:
  defaults: dev.troupe.api.defaults.StorageDefaults#driver
  validation: dev.troupe.api.validation.storage.CsiDriverValidation
  warnings: dev.troupe.api.validation.core.CsiDriverWarnings
  printer: dev.troupe.apiserver.table.StoragePrinters#csiDriver
  strategy: dev.troupe.storage.binder.DriverStrategy
