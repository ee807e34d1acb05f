group: storage.k8s.io
version: v1
kind: StorageClass
plural: storageclasses
singular: storageclass
shortNames: [sc]
namespaced: false
schema: io.k8s.api.storage.v1.StorageClass
