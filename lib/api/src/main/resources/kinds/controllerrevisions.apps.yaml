group: apps
version: v1
kind: ControllerRevision
plural: controllerrevisions
singular: controllerrevision
namespaced: true
schema: io.k8s.api.apps.v1.ControllerRevision
code:
  validation: dev.troupe.api.validation.apps.ControllerRevisionValidation
  printer: dev.troupe.apiserver.table.ControllerRevisionPrinter
