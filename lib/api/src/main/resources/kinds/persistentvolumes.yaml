group: ""
version: v1
kind: PersistentVolume
plural: persistentvolumes
singular: persistentvolume
shortNames: [pv]
namespaced: false
schema: io.k8s.api.core.v1.PersistentVolume
subresources:
- {name: status, group: "", version: v1, kind: PersistentVolume, verbs: [get, patch, update]}
