group: troupe.dev
version: v1
kind: VolumeOperation
plural: volumeoperations
singular: volumeoperation
namespaced: true
schema: dev.troupe.v1.VolumeOperation
subresources:
- {name: status, group: troupe.dev, version: v1, kind: VolumeOperation, verbs: [get, patch, update]}
columns:
- {name: Type, path: /spec/type, type: string, description: What is done.}
- {name: Claim, path: /spec/claimName, type: string, description: The claim of the volume.}
- {name: Phase, path: /status/phase, type: string, description: The current step.}
- {name: Message, path: /status/message, type: string, description: "What it waits for, or its result."}
code:
  validation: dev.troupe.api.validation.storage.VolumeOperationValidation
types:
- name: dev.troupe.v1.VolumeOperation
  description: A request to move a local volume, or to replace its content. It runs once.
  fields:
  - {name: spec, type: dev.troupe.v1.VolumeOperationSpec, description: The request. It cannot be changed.}
  - {name: status, type: dev.troupe.v1.VolumeOperationStatus, description: The progress.}
- name: dev.troupe.v1.VolumeOperationSpec
  description: The request.
  fields:
  - {name: backup, type: string, description: "For Restore, the id of a backup of the volume. The default is the latest."}
  - {name: claimName, type: string, required: true, description: The claim of the volume.}
  - {name: nodeName, type: string, description: The node that is to have the volume. By default Troupe chooses one.}
  - {name: snapshotName, type: string, description: "For Revert, a VolumeSnapshot of this namespace."}
  - {name: type, type: string, required: true, description: "Move, Revert, Promote or Restore."}
- name: dev.troupe.v1.VolumeOperationStatus
  description: The progress.
  fields:
  - {name: contentTime, type: string, description: "The moment that the new content shows, in RFC 3339. Later writes are not in it."}
  - {name: copiedBytes, type: long, description: How much of totalBytes the transfer has done.}
  - {name: copyName, type: string, description: "The VolumeCopy with the new content, unless the volume moves."}
  - {name: copyNodeName, type: string, description: The node that has that copy.}
  - {name: hadPods, type: boolean, description: Whether pods wanted the volume when it was copied.}
  - {name: keepsClosed, type: boolean, description: "Whether the volumes stay closed after a failure, because only some may have been replaced."}
  - {name: message, type: string, description: "What it waits for, or its result."}
  - {name: nodeName, type: string, description: The node that gets the volume.}
  - {name: otherCopies, type: "[]string", description: "For Revert and Promote, the new content of each of otherVolumeNames, as NODE/COPY."}
  - {name: otherVolumeNames, type: "[]string", description: "The PersistentVolumes that are moved or replaced too, because the same pods use them."}
  - {name: phase, type: string, description: "Pending, Copying, Stopping, Switching, Starting, Succeeded or Failed."}
  - {name: phaseTime, type: string, description: "When the phase began, in RFC 3339."}
  - {name: progressTime, type: string, description: "When copiedBytes last changed, in RFC 3339."}
  - {name: sourceNodeName, type: string, description: The node that had the volume.}
  - {name: totalBytes, type: long, description: How much the current or last transfer has to compare.}
  - {name: undoSnapshotName, type: string, description: The VolumeSnapshot with the content that was replaced.}
  - {name: volumeName, type: string, description: The PersistentVolume.}
