group: ""
version: v1
kind: PersistentVolumeClaim
plural: persistentvolumeclaims
singular: persistentvolumeclaim
shortNames: [pvc]
namespaced: true
schema: io.k8s.api.core.v1.PersistentVolumeClaim
subresources:
- {name: status, group: "", version: v1, kind: PersistentVolumeClaim, verbs: [get, patch, update]}
