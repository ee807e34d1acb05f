group: resource.k8s.io
version: v1
kind: ResourceSlice
plural: resourceslices
singular: resourceslice
namespaced: false
schema: io.k8s.api.resource.v1.ResourceSlice
selectableFields: [spec.nodeName, spec.driver, spec.pool.name]
columns:
- {name: Node, path: /spec/nodeName, type: string, description: The node with the devices.}
- {name: Driver, path: /spec/driver, type: string, description: The driver that publishes the devices.}
- {name: Pool, path: /spec/pool/name, type: string, description: The pool that the slice belongs to.}
fields:
  gated:
  - spec.devices[].nodeAllocatableResourceMappings # DRANodeAllocatableResources
  - spec.devices[].attributes[].bools # DRAListTypeAttributes
  - spec.devices[].attributes[].ints # DRAListTypeAttributes
  - spec.devices[].attributes[].strings # DRAListTypeAttributes
  - spec.devices[].attributes[].versions # DRAListTypeAttributes
code:
  validation: dev.troupe.api.validation.device.ResourceSliceValidation
  warnings: dev.troupe.api.validation.core.SettingWarnings#RESOURCE_SLICE
  strategy: dev.troupe.resource.device.ResourceSliceStrategy
