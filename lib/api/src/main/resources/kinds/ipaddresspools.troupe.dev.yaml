group: troupe.dev
version: v1
kind: IPAddressPool
plural: ipaddresspools
singular: ipaddresspool
shortNames: [pool]
namespaced: false
schema: dev.troupe.v1.IPAddressPool
columns:
- {name: Auto-Assign, path: /spec/autoAssign, type: boolean, description: Whether Services that do not name the pool get addresses from it.}
- {name: Addresses, path: /spec/addresses, type: string, description: The address ranges of the pool.}
creationRank: 60
code:
  defaults: dev.troupe.api.defaults.ServiceDefaults#pool
  validation: dev.troupe.api.validation.networking.AddressPoolValidation
types:
- name: dev.troupe.v1.IPAddressPool
  description: Addresses in the nodes' network for Services of type LoadBalancer. One node announces each address.
  fields:
  - {name: spec, type: dev.troupe.v1.IPAddressPoolSpec, description: The addresses and their assignment.}
- name: dev.troupe.v1.IPAddressPoolSpec
  description: The addresses of a pool, and the Services that may get them.
  fields:
  - {name: addresses, type: "[]string", required: true, description: "Ranges of IPv4 addresses, such as 192.168.10.0/28 or 192.168.10.240-192.168.10.250. No other machine may use these addresses."}
  - {name: autoAssign, type: boolean, keepsZero: true, description: "Whether Services that do not name the pool get addresses from it. The default is true."}
