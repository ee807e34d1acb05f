group: storage.k8s.io
version: v1
kind: VolumeAttachment
plural: volumeattachments
singular: volumeattachment
namespaced: false
schema: io.k8s.api.storage.v1.VolumeAttachment
updatesNeedVersion: true
subresources:
- {name: status, group: storage.k8s.io, version: v1, kind: VolumeAttachment, verbs: [get, patch, update]}
fields:
  keptByStatus: [labels, annotations, finalizers, ownerReferences]
code:
  validation: dev.troupe.api.validation.storage.VolumeAttachmentValidation
  printer: dev.troupe.apiserver.table.StoragePrinters#volumeAttachment
