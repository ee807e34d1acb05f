group: resource.k8s.io
version: v1
kind: DeviceTaintRule
plural: devicetaintrules
singular: devicetaintrule
namespaced: false
schema: io.k8s.api.resource.v1.DeviceTaintRule
subresources:
- {name: status, group: resource.k8s.io, version: v1, kind: DeviceTaintRule, verbs: [get, patch, update]}
fields:
  keptByStatus: [labels, annotations, finalizers, ownerReferences]
code:
  validation: dev.troupe.api.validation.device.TaintRuleValidation
  printer: dev.troupe.apiserver.table.TaintRulePrinter
  strategy: dev.troupe.resource.device.TaintRuleStrategy
types:
- name: io.k8s.api.resource.v1.DeviceTaintRule
  description: Gives devices a taint, as if their driver had published it in its ResourceSlices.
  fields:
  - {name: spec, number: 2, type: io.k8s.api.resource.v1.DeviceTaintRuleSpec, required: true, description: The devices and their taint.}
  - {name: status, number: 3, type: io.k8s.api.resource.v1.DeviceTaintRuleStatus, description: The progress of the eviction.}
- name: io.k8s.api.resource.v1.DeviceTaintRuleSpec
  description: The devices and their taint.
  fields:
  - {name: deviceSelector, number: 1, type: io.k8s.api.resource.v1.DeviceTaintSelector, description: "An empty selector selects all devices. Without a selector, the rule selects none."}
  - {name: taint, number: 2, type: io.k8s.api.resource.v1.DeviceTaint, required: true, description: The taint. Its timeAdded is renewed when its effect changes.}
- name: io.k8s.api.resource.v1.DeviceTaintSelector
  description: Selects the devices that match all fields that are set.
  fields:
  - {name: driver, number: 2, type: string, keepsZero: true, description: The name of the driver.}
  - {name: pool, number: 3, type: string, keepsZero: true, description: The name of the pool.}
  - {name: device, number: 4, type: string, keepsZero: true, description: The name of the device within its pool.}
- name: io.k8s.api.resource.v1.DeviceTaintRuleStatus
  description: The progress of the eviction.
  fields:
  - {name: conditions, number: 1, type: "[]io.k8s.apimachinery.pkg.apis.meta.v1.Condition", mergeKey: type, description: "At most 8. EvictionInProgress is True while pods have yet to be evicted. For the effect None, its message says once what NoExecute would do."}
