group: ""
version: v1
kind: Pod
plural: pods
singular: pod
shortNames: [po]
categories: [all]
namespaced: true
schema: io.k8s.api.core.v1.Pod
selectableFields: [spec.nodeName, spec.restartPolicy, spec.schedulerName, spec.serviceAccountName, spec.hostNetwork, status.phase, status.podIP, status.podIPs, status.nominatedNodeName]
subresources:
- {name: status, group: "", version: v1, kind: Pod, verbs: [get, patch, update]}
- {name: log, group: "", version: v1, kind: Pod, verbs: [get]}
- {name: exec, group: "", version: v1, kind: PodExecOptions, verbs: [create, get]}
- {name: attach, group: "", version: v1, kind: PodAttachOptions, verbs: [create, get]}
- {name: portforward, group: "", version: v1, kind: PodPortForwardOptions, verbs: [create, get]}
- {name: binding, group: "", version: v1, kind: Binding, verbs: [create]}
- {name: eviction, group: policy, version: v1, kind: Eviction, verbs: [create]}
- {name: ephemeralcontainers, group: "", version: v1, kind: Pod, verbs: [get, patch, update]}
- {name: resize, group: "", version: v1, kind: Pod, verbs: [get, patch, update]}
- {name: proxy, group: "", version: v1, kind: PodProxyOptions, verbs: [create, delete, get, patch, update]}
fields:
  podTemplate: []
  gated:
  - status.nodeAllocatableResourceClaimStatuses # DRANodeAllocatableResources
  - status.containerStatuses[].volumeMounts[].volumeStatus # ImageVolumeWithDigest
  - status.initContainerStatuses[].volumeMounts[].volumeStatus # ImageVolumeWithDigest
  - status.ephemeralContainerStatuses[].volumeMounts[].volumeStatus # ImageVolumeWithDigest
code:
  defaults: dev.troupe.api.defaults.PodDefaults#apply
  validation: dev.troupe.api.validation.pod.PodValidation
  warnings: dev.troupe.api.validation.pod.PodObjectWarnings
  printer: dev.troupe.apiserver.table.PodPrinter
  strategy: dev.troupe.engine.pod.PodStrategy#of
