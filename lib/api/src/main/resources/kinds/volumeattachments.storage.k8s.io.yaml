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
columns:
- {name: Attacher, path: /spec/attacher, type: string, description: The CSI driver that attaches the volume.}
- {name: PV, path: /spec/source/persistentVolumeName, type: string, description: The PersistentVolume to attach.}
- {name: Node, path: /spec/nodeName, type: string, description: The node to attach the volume to.}
- {name: Attached, path: /status/attached, type: boolean, description: Whether the volume is attached.}
