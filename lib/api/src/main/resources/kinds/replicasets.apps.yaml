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
