group: apps
version: v1
kind: ReplicaSet
plural: replicasets
singular: replicaset
shortNames: [rs]
categories: [all]
namespaced: true
schema: io.k8s.api.apps.v1.ReplicaSet
selectableFields: [status.replicas]
subresources:
- {name: status, group: apps, version: v1, kind: ReplicaSet, verbs: [get, patch, update]}
- {name: scale, group: autoscaling, version: v1, kind: Scale, verbs: [get, patch, update]}
fields:
  podTemplate: [spec, template]
code:
  defaults: dev.troupe.api.defaults.WorkloadDefaults#replicaSet
  validation: dev.troupe.api.validation.apps.ReplicaSetValidation
  warnings: dev.troupe.api.validation.apps.WorkloadWarnings
  printer: dev.troupe.apiserver.table.ReplicaSetPrinter#REPLICA_SET
  strategy: dev.troupe.workload.strategy.WorkloadStrategy
  controller: dev.troupe.workload.replicaset.ReplicaSetController
