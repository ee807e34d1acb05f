group: storage.k8s.io
version: v1
kind: CSINode
plural: csinodes
singular: csinode
namespaced: false
schema: io.k8s.api.storage.v1.CSINode
updatesNeedVersion: true
columns:
- {name: Drivers, path: "/spec/drivers#", type: integer, description: The number of CSI drivers on the node.}
code:
  validation: dev.troupe.api.validation.storage.CsiNodeValidation
