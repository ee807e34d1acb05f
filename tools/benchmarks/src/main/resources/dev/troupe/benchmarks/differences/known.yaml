# Differences that are intended, or that docs/reference/limitations.md lists. A pattern is searched in the line of the report.
- reason: Kubernetes before 1.37 lacks this, or does it in another way.
  patterns:
  - '^codes \| MutatingAdmissionPolicy.* kubernetes: 404'
  - '^codes \| Service 1st: .* kubernetes: 422'
  - '^messages \| Service: unusual name .* DNS-1035'
  - '^warnings .* troupe: spec.externalIPs is deprecated[^;]* kubernetes: \(absent\)'
  - '^warnings .* troupe: spec.serviceAccountTokenInSecrets is unset.* kubernetes: \(absent\)'
  - '^messages \| PATCH\S+ \$CUSTOM/a .* troupe: spec: Invalid value: failed rule.* kubernetes: spec: Invalid value: "object": failed rule'
  - '^messages .* troupe: spec.mode: Invalid value: "\w": is immutable \| kubernetes: spec.mode: Invalid value: "string": is immutable$'
  - '^messages \| HorizontalPodAutoscaler: minimal .* kubernetes: spec.maxReplicas: Invalid value: 0: must be greater than 0$'
  - '^messages \| RuntimeClass: minimal .* troupe: handler: Required value \| kubernetes: handler: Invalid value: ""'
  - '^messages \| ResourceSlice: minimal .* troupe: \(absent\) \| kubernetes: spec.driver: Invalid value: ""[^;]*$'
  - '^tables \| CustomResourceDefinition: '
- reason: Where an error of Kubernetes shows its Go structs or quotes Go's decoder, Troupe shows the fields of the API or its own words.
  patterns:
  - '^messages \| GET \S+\?continue=a .* troupe: invalid continue token: .* kubernetes: invalid continue token: '
  - '^messages \| Pod: update .* troupe: spec: Forbidden: pod updates may not.* kubernetes: spec: Forbidden: pod updates may not'
  - '^messages \| Pod privileges: .* troupe: \S+securityContext: Invalid value: [^;]* kubernetes: \S+ Invalid value: \{"Capabilities":[^;]*$'
  - '^messages \| Service ports: .* troupe: \S+ Duplicate value: [^;]* kubernetes: \S+ Duplicate value: \{"Name":[^;]*$'
- reason: For a patch of a custom object with an unknown field, Troupe quotes the patch, and Kubernetes the patched object.
  patterns: ['^messages \| \w+: PATCH\S+ \S+=Strict .* troupe: patch: .*unknown field "spec.first" \| kubernetes: patch: .*unknown field "spec.first"$']
- reason: An applied field that the schema lacks is the fault of the client, so Troupe answers 400.
  patterns: ['^codes .* troupe: 400 (failed to create typed patch object .*) \| kubernetes: 500 \1$']
- reason: In Kubernetes, a write whose status is ignored still takes its fields from their owners in other versions.
  patterns: ['^objects \| \w+: PUT\S+ \$V2/b .* troupe: \S+ Update \S+/v1  f:status/f:phase \| kubernetes: \(absent\)$']
- reason: A deletion in Troupe needs no conversion webhook, so the object stays in its former version and lacks the defaults of the new one.
  patterns: ['^objects \| converted: DELETE \$V2/d \| /spec/colour \| troupe: \(absent\)']
- reason: Kubernetes fails to apply the Scale of a custom object, and records no owner for other writes of it.
  patterns:
  - '^codes \| \w+: PATCH\+apply \S+/scale.* troupe: 200 \| kubernetes: 500 failed to convert new object'
  - '^objects \| \w+: GET\+owners .* troupe: \S+ Update \S+ scale f:spec/\S+ \| kubernetes: \(absent\)$'
- reason: A ServiceCIDR has its finalizer and its condition from its creation on. In Kubernetes, a controller adds them.
  patterns: ['^objects \| ServiceCIDR further: dry run \| /(metadata/finalizers|status/conditions) \|.* kubernetes: \(absent\)$']
- reason: Troupe warns of an Ingress that nothing serves.
  patterns: ['^warnings \| Ingress.* troupe: the IngressClass \S+ does not exist[^;]* \| kubernetes: \(absent\)$']
- reason: Only Nodes with Troupe's agent get taints for their health, so nothing would remove this one from other Nodes.
  patterns: ['^objects \| Node .* /spec/taints \| troupe: \(absent\) \| kubernetes: \[\{"key":"node.kubernetes.io/not-ready","effect":"NoSchedule"}]$']
- reason: Troupe accepts the selectors of Events in both groups, status.replicas of ReplicaSets, and metadata.namespace of all kinds.
  patterns:
  - '^codes \| GET \S+/events\?fieldSelector.* troupe: 200'
  - '^codes \| GET \S+fieldSelector=(status.replicas|metadata.namespace)%.* troupe: 200'
  - '^messages \| ReplicaSet: unknown selector'
- reason: Troupe prints the class and the capacity, where Kubernetes has no columns of its own.
  patterns: ['^tables \| CSIStorageCapacity: ']
