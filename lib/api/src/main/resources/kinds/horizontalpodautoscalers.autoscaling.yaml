group: autoscaling
version: v2
kind: HorizontalPodAutoscaler
plural: horizontalpodautoscalers
singular: horizontalpodautoscaler
shortNames: [hpa]
categories: [all]
namespaced: true
schema: io.k8s.api.autoscaling.v2.HorizontalPodAutoscaler
subresources:
- {name: status, group: autoscaling, version: v2, kind: HorizontalPodAutoscaler, verbs: [get, patch, update]}
alsoServedAs:
- {group: autoscaling, version: v1, schema: io.k8s.api.autoscaling.v1.HorizontalPodAutoscaler}
code:
  defaults: dev.troupe.api.defaults.AutoscalerDefaults#apply
  validation: dev.troupe.api.validation.apps.AutoscalerValidation
  printer: dev.troupe.apiserver.table.AutoscalerPrinter
  strategy: dev.troupe.engine.ResourceStrategy#COUNTED
  controller: dev.troupe.workload.autoscaling.AutoscalerController
