group: resource.k8s.io
version: v1
kind: DeviceClass
plural: deviceclasses
singular: deviceclass
namespaced: false
schema: io.k8s.api.resource.v1.DeviceClass
code:
  validation: dev.troupe.api.validation.device.DeviceClassValidation
  strategy: dev.troupe.resource.device.DeviceClassStrategy
