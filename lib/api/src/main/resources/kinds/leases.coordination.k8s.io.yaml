group: coordination.k8s.io
version: v1
kind: Lease
plural: leases
singular: lease
namespaced: true
schema: io.k8s.api.coordination.v1.Lease
updatesNeedVersion: true
columns:
- {name: Holder, path: "/spec/holderIdentity", type: string, description: "The identity of the current holder."}
fields:
  gated:
  - spec.strategy # CoordinatedLeaderElection
  - spec.preferredHolder # CoordinatedLeaderElection
code:
  validation: dev.troupe.api.validation.core.LeaseValidation
