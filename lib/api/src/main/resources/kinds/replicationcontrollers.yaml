group: ""
version: v1
kind: ReplicationController
plural: replicationcontrollers
singular: replicationcontroller
shortNames: [rc]
categories: [all]
namespaced: true
schema: io.k8s.api.core.v1.ReplicationController
selectableFields: [status.replicas]
subresources:
- {name: status, group: "", version: v1, kind: ReplicationController, verbs: [get, patch, update]}
- {name: scale, group: autoscaling, version: v1, kind: Scale, verbs: [get, patch, update]}
fields:
  podTemplate: [spec, template]
code:
  defaults: dev.troupe.api.defaults.ReplicationControllerDefaults#apply
  validation: dev.troupe.api.validation.apps.ReplicationControllerValidation
  warnings: dev.troupe.api.validation.apps.WorkloadWarnings
  printer: dev.troupe.apiserver.table.ReplicaSetPrinter#REPLICATION_CONTROLLER
  strategy: dev.troupe.workload.strategy.ReplicationControllerStrategy
  controller: dev.troupe.workload.replicaset.ReplicationManager
