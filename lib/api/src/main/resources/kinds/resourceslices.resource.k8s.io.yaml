group: resource.k8s.io
version: v1
kind: ResourceSlice
plural: resourceslices
singular: resourceslice
namespaced: false
schema: io.k8s.api.resource.v1.ResourceSlice
selectableFields: [spec.nodeName, spec.driver]
onlyStored: true
columns:
- {name: Node, path: /spec/nodeName, type: string, description: The node with the devices.}
- {name: Driver, path: /spec/driver, type: string, description: The driver that publishes the devices.}
- {name: Pool, path: /spec/pool/name, type: string, description: The pool that the slice belongs to.}
