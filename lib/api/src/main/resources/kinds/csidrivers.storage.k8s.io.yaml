group: storage.k8s.io
version: v1
kind: CSIDriver
plural: csidrivers
singular: csidriver
namespaced: false
schema: io.k8s.api.storage.v1.CSIDriver
updatesNeedVersion: true
