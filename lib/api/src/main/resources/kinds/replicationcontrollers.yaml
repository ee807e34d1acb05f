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
