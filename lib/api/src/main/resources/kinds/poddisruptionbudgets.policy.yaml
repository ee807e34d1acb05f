group: policy
version: v1
kind: PodDisruptionBudget
plural: poddisruptionbudgets
singular: poddisruptionbudget
shortNames: [pdb]
namespaced: true
schema: io.k8s.api.policy.v1.PodDisruptionBudget
updatesNeedVersion: true
subresources:
- {name: status, group: policy, version: v1, kind: PodDisruptionBudget, verbs: [get, patch, update]}
creationRank: 210
code:
  validation: dev.troupe.api.validation.apps.DisruptionBudgetValidation
  printer: dev.troupe.apiserver.table.QuotaPrinters#disruptionBudget
  strategy: dev.troupe.workload.disruption.DisruptionBudgetStrategy
  controller: dev.troupe.workload.disruption.DisruptionController
