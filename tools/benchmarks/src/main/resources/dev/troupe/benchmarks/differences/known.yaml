# Differences that are intended, or that docs/reference/limitations.md lists. A pattern is searched in the line of the report.
- reason: Kubernetes before 1.36 lacks this, or does it in another way.
  patterns:
  - '^codes \| MutatingAdmissionPolicy.* kubernetes: 404'
  - '^codes \| Service 1st: .* kubernetes: 422'
  - '^messages \| Service: unusual name .* DNS-1035'
  - '^warnings .* troupe: spec.externalIPs is deprecated[^;]* kubernetes: \(absent\)'
  - '^warnings .* troupe: spec.serviceAccountTokenInSecrets is unset.* kubernetes: \(absent\)'
  - '^messages \| PATCH\S+ \$CUSTOM/a .* troupe: spec: Invalid value: failed rule.* kubernetes: spec: Invalid value: "object": failed rule'
  - '^messages \| HorizontalPodAutoscaler: minimal .* kubernetes: spec.maxReplicas: Invalid value: 0: must be greater than 0$'
  - '^messages \| RuntimeClass: minimal .* troupe: handler: Required value \| kubernetes: handler: Invalid value: ""'
  - '^messages \| ResourceSlice: minimal .* troupe: \(absent\) \| kubernetes: spec.driver: Invalid value: ""[^;]*$'
- reason: Where an error of Kubernetes shows its Go structs or quotes Go's decoder, Troupe shows the fields of the API or its own words.
  patterns:
  - '^messages \| GET \S+\?continue=a .* troupe: invalid continue token: .* kubernetes: invalid continue token: '
  - '^messages \| Pod: update .* troupe: spec: Forbidden: pod updates may not.* kubernetes: spec: Forbidden: pod updates may not'
  - '^messages \| Pod privileges: .* troupe: \S+securityContext: Invalid value: [^;]* kubernetes: \S+ Invalid value: \{"Capabilities":[^;]*$'
  - '^messages \| Service ports: .* troupe: \S+ Duplicate value: [^;]* kubernetes: \S+ Duplicate value: \{"Name":[^;]*$'
- reason: Only Nodes with Troupe's agent get taints for their health, so nothing would remove this one from other Nodes.
  patterns: ['^objects \| Node .* /spec/taints \| troupe: \(absent\) \| kubernetes: \[\{"key":"node.kubernetes.io/not-ready","effect":"NoSchedule"}]$']
- reason: Troupe accepts the selectors of Events in both groups, status.replicas of ReplicaSets, and metadata.namespace of all kinds.
  patterns:
  - '^codes \| GET \S+/events\?fieldSelector.* troupe: 200'
  - '^codes \| GET \S+fieldSelector=(status.replicas|metadata.namespace)%.* troupe: 200'
  - '^messages \| ReplicaSet: unknown selector'
- reason: Troupe prints the class and the capacity, where Kubernetes has no columns of its own.
  patterns: ['^tables \| CSIStorageCapacity: ']
