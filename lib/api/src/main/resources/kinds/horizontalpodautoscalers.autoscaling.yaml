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
