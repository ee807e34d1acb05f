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
