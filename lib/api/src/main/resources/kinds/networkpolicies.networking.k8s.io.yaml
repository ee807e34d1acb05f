group: networking.k8s.io
version: v1
kind: NetworkPolicy
plural: networkpolicies
singular: networkpolicy
shortNames: [netpol]
namespaced: true
schema: io.k8s.api.networking.v1.NetworkPolicy
creationRank: 200
code:
  defaults: dev.troupe.api.defaults.NetworkPolicyDefaults#apply
  validation: dev.troupe.api.validation.networking.NetworkPolicyValidation
  warnings: dev.troupe.api.validation.networking.AddressWarnings#NETWORK_POLICY
  printer: dev.troupe.apiserver.table.NetworkPolicyPrinter
  strategy: dev.troupe.service.strategy.NetworkPolicyStrategy
