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
