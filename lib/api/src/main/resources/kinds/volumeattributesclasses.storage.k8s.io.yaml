group: storage.k8s.io
version: v1
kind: VolumeAttributesClass
plural: volumeattributesclasses
singular: volumeattributesclass
shortNames: [vac]
namespaced: false
schema: io.k8s.api.storage.v1.VolumeAttributesClass
columns:
- {name: DriverName, path: /driverName, type: string, description: The CSI driver that the class is for.}
code:
  validation: dev.troupe.api.validation.storage.VolumeAttributesClassValidation
  strategy: dev.troupe.storage.binder.ProtectedStrategy#attributesClasses
