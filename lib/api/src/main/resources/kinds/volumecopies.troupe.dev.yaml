group: troupe.dev
version: v1
kind: VolumeCopy
plural: volumecopies
singular: volumecopy
namespaced: false
schema: dev.troupe.v1.VolumeCopy
subresources:
- {name: status, group: troupe.dev, version: v1, kind: VolumeCopy, verbs: [get, patch, update]}
columns:
- {name: Purpose, path: /spec/purpose, type: string, description: Why the copy exists.}
- {name: Claim, path: /spec/claim, type: string, description: The claim of the volume.}
- {name: Node, path: /spec/nodeName, type: string, description: The node that has the copy.}
- {name: Phase, path: /status/phase, type: string, description: The state of the copy.}
- {name: Content, path: /status/contentTime, type: string, description: The moment that the copy shows.}
- {name: Copied, path: /status/copiedBytes, type: integer, description: How many bytes the transfer has done.}
- {name: Total, path: /status/totalBytes, type: integer, description: How many bytes the transfer has.}
- {name: Message, path: /status/message, type: string, description: The cause of the last failure.}
code:
  validation: dev.troupe.api.validation.storage.VolumeCopyValidation
types:
- name: dev.troupe.v1.VolumeCopy
  description: A copy of a local volume on one node. Troupe's controllers write the spec, and the node writes the status.
  fields:
  - {name: spec, type: dev.troupe.v1.VolumeCopySpec, description: What the node is to do.}
  - {name: status, type: dev.troupe.v1.VolumeCopyStatus, description: What the node has done.}
- name: dev.troupe.v1.VolumeCopySpec
  description: The order to a node.
  fields:
  - {name: claim, type: string, description: "The volume's claim, as NAMESPACE/NAME."}
  - {name: discard, type: boolean, description: Tells the node to delete the copy. Deleting this object deletes no data.}
  - {name: expendable, type: boolean, description: Whether the node may delete the copy when its disk is nearly full.}
  - {name: form, type: string, required: true, description: "FileSystem, Block or Directory."}
  - {name: install, type: string, description: "Makes the copy the volume on this node. Latest first gets the last changes of the stopped source, and AsItIs does not."}
  - {name: intervalSeconds, type: integer, description: How often the copy follows its source. Without it the source is copied once.}
  - {name: nodeName, type: string, required: true, description: The node that has the copy.}
  - {name: pooled, type: boolean, description: Whether the installed volume lies in the node's pool.}
  - {name: purpose, type: string, required: true, description: "Snapshot, Standby, Backup, Move, New, Revert or Former."}
  - {name: source, type: dev.troupe.v1.VolumeCopySource, description: Where the content comes from. Without it the node must have the content already.}
  - {name: unit, type: string, description: The copies of one node and purpose that have the same unit show one instant.}
  - {name: unitSize, type: integer, description: How many copies the unit has. The node waits for all of them.}
  - {name: volumeName, type: string, description: The PersistentVolume to which the copy belongs.}
- name: dev.troupe.v1.VolumeCopySource
  description: A volume or a copy on a node, or a backup.
  fields:
  - {name: backup, type: string, description: "The id of a backup of the volume, or latest."}
  - {name: copyName, type: string, description: A VolumeCopy of the source node.}
  - {name: nodeName, type: string, description: The node that has the volume or the copy.}
  - {name: volumeName, type: string, description: A PersistentVolume of the source node.}
- name: dev.troupe.v1.VolumeCopyStatus
  description: The node's report.
  fields:
  - {name: contentTime, type: string, description: "The moment that the copy shows, in RFC 3339. The copy of a running volume for a move has none."}
  - {name: copiedBytes, type: long, description: How much of totalBytes the transfer has done.}
  - {name: message, type: string, description: The cause of the last failure. The node tries again.}
  - {name: pauseMillis, type: long, description: For how long the last copy has held the writes of a volume that cannot be copied in an instant.}
  - {name: phase, type: string, description: "Copying, Ready, Installed, Lost or Discarded."}
  - {name: sizeBytes, type: long, description: The size of the copy's file.}
  - {name: totalBytes, type: long, description: How much the current or last transfer has to compare.}
