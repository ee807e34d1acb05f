group: apps
version: v1
kind: StatefulSet
plural: statefulsets
singular: statefulset
shortNames: [sts]
categories: [all]
namespaced: true
schema: io.k8s.api.apps.v1.StatefulSet
subresources:
- {name: status, group: apps, version: v1, kind: StatefulSet, verbs: [get, patch, update]}
- {name: scale, group: autoscaling, version: v1, kind: Scale, verbs: [get, patch, update]}
fields:
  podTemplate: [spec, template]
code:
  defaults: dev.troupe.api.defaults.StatefulSetDefaults#apply
  validation: dev.troupe.api.validation.apps.StatefulSetValidation
  warnings: dev.troupe.api.validation.apps.StatefulSetWarnings
  printer: dev.troupe.apiserver.table.StatefulSetPrinter
  strategy: dev.troupe.workload.strategy.StatefulSetStrategy
  controller: dev.troupe.workload.statefulset.StatefulSetController
