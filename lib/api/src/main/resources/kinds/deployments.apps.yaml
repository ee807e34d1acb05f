group: apps
version: v1
kind: Deployment
plural: deployments
singular: deployment
shortNames: [deploy]
categories: [all]
namespaced: true
schema: io.k8s.api.apps.v1.Deployment
selectableFields: []
subresources:
- {name: status, group: apps, version: v1, kind: Deployment, verbs: [get, patch, update]}
- {name: scale, group: autoscaling, version: v1, kind: Scale, verbs: [get, patch, update]}
fields:
  podTemplate: [spec, template]
  keptByStatus: [labels, ownerReferences]
code:
  defaults: dev.troupe.api.defaults.WorkloadDefaults#deployment
  validation: dev.troupe.api.validation.apps.DeploymentValidation
  warnings: dev.troupe.api.validation.apps.WorkloadWarnings
  printer: dev.troupe.apiserver.table.DeploymentPrinter
  strategy: dev.troupe.workload.strategy.DeploymentStrategy
  controller: dev.troupe.workload.deployment.DeploymentController
