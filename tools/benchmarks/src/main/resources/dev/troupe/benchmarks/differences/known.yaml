# Differences that are intended, or that docs/limitations.md lists. A pattern is searched in the line of the report.
- reason: Kubernetes before 1.36 lacks this, or does it in another way.
  patterns:
  - '^codes \| MutatingAdmissionPolicy.* kubernetes: 404'
  - '^codes \| Service 1st: .* kubernetes: 422'
  - '^messages \| Service: unusual name .* DNS-1035'
  - '^warnings .* troupe: spec.externalIPs is deprecated[^;]* kubernetes: \(absent\)'
  - '^warnings .* troupe: spec.serviceAccountTokenInSecrets is unset.* kubernetes: \(absent\)'
- reason: The range of Service addresses is fixed when the cluster is created.
  patterns: ['^codes \| ServiceCIDR further: .* troupe: 403']
- reason: Troupe warns when it only stores an object.
  patterns: ['^warnings .* troupe: \S+ \w+ is only stored: [^;]* kubernetes: \(absent\)']
- reason: Troupe accepts the selectors of Events in both groups, status.replicas of ReplicaSets, and metadata.namespace of all kinds.
  patterns:
  - '^codes \| GET \S+/events\?fieldSelector.* troupe: 200'
  - '^codes \| GET \S+fieldSelector=(status.replicas|metadata.namespace)%.* troupe: 200'
  - '^messages \| ReplicaSet: unknown selector'
- reason: Troupe prints the class and the capacity, where Kubernetes has no columns of its own.
  patterns: ['^tables \| CSIStorageCapacity: ']
- reason: Discovery lists the same verbs in another order.
  patterns: ['^objects \| GET\S* /apis/\$NAME\S+ \| /resources/0/verbs/']
