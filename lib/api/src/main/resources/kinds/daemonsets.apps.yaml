group: apps
version: v1
kind: DaemonSet
plural: daemonsets
singular: daemonset
shortNames: [ds]
categories: [all]
namespaced: true
schema: io.k8s.api.apps.v1.DaemonSet
subresources:
- {name: status, group: apps, version: v1, kind: DaemonSet, verbs: [get, patch, update]}
fields:
  podTemplate: [spec, template]
code:
  defaults: dev.troupe.api.defaults.DaemonSetDefaults#apply
  validation: dev.troupe.api.validation.apps.DaemonSetValidation
  warnings: dev.troupe.api.validation.apps.DaemonSetWarnings
  printer: dev.troupe.apiserver.table.DaemonSetPrinter
  strategy: dev.troupe.workload.strategy.DaemonSetStrategy
  controller: dev.troupe.workload.daemonset.DaemonSetController
