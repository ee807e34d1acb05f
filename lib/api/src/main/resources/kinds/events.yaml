group: ""
version: v1
kind: Event
plural: events
singular: event
shortNames: [ev]
namespaced: true
schema: io.k8s.api.core.v1.Event
selectableFields: [involvedObject.kind, involvedObject.namespace, involvedObject.name, involvedObject.uid, involvedObject.apiVersion, involvedObject.resourceVersion, involvedObject.fieldPath, reason, reportingComponent, source, type]
alsoServedAs:
- {group: events.k8s.io, version: v1, schema: io.k8s.api.events.v1.Event}
code:
  validation: dev.troupe.api.validation.core.EventValidation
  printer: dev.troupe.apiserver.table.EventPrinter
