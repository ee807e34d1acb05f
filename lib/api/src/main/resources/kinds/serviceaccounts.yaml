group: ""
version: v1
kind: ServiceAccount
plural: serviceaccounts
singular: serviceaccount
shortNames: [sa]
namespaced: true
schema: io.k8s.api.core.v1.ServiceAccount
subresources:
- {name: token, group: authentication.k8s.io, version: v1, kind: TokenRequest, verbs: [create]}
columns:
- {name: Secrets, path: "/secrets#", type: string, description: "The number of secrets that pods of this account may use."}
creationRank: 100
code:
  validation: dev.troupe.api.validation.common.KindValidation#SUBDOMAIN_NAMES
  warnings: dev.troupe.api.validation.core.ServiceAccountWarnings
