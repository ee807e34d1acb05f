group: apps
version: v1
kind: ControllerRevision
plural: controllerrevisions
singular: controllerrevision
namespaced: true
schema: io.k8s.api.apps.v1.ControllerRevision
