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
