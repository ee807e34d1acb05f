group: troupe.dev
version: v1
kind: BGPPeer
plural: bgppeers
singular: bgppeer
namespaced: false
schema: dev.troupe.v1.BGPPeer
subresources:
- {name: status, group: troupe.dev, version: v1, kind: BGPPeer, verbs: [get, patch, update]}
columns:
- {name: Address, path: /spec/address, type: string, description: The router's address.}
- {name: ASN, path: /spec/peerASN, type: integer, description: The router's autonomous system.}
- {name: Sessions, path: /status/sessions, type: string, description: "The nodes whose session works, and the selected nodes."}
- {name: Reason, path: /status/reason, type: string, description: "Established, or the cause of a failed session."}
- {name: Message, path: /status/message, type: string, wide: true, description: The details of the cause.}
creationRank: 65
code:
  defaults: dev.troupe.api.defaults.BgpDefaults#peer
  validation: dev.troupe.api.validation.networking.BgpPeerValidation
  strategy: dev.troupe.service.strategy.BgpPeerStrategy
types:
- name: dev.troupe.v1.BGPPeer
  description: A router to which nodes announce the addresses of IPAddressPools whose field announce is BGP.
  fields:
  - {name: spec, type: dev.troupe.v1.BGPPeerSpec, description: The router and the nodes that connect to it.}
  - {name: status, type: dev.troupe.v1.BGPPeerStatus, description: The state of the nodes' sessions.}
- name: dev.troupe.v1.BGPPeerSpec
  description: The settings of the sessions with a router.
  fields:
  - {name: address, type: string, required: true, description: The router's IPv4 or IPv6 address. A session carries routes of both families.}
  - {name: bfd, type: dev.troupe.v1.BGPPeerBFD, description: Fast detection of failures.}
  - {name: holdTimeSeconds, type: integer, description: "The time after which a silent session ends. The default is 3, the shortest that BGP allows."}
  - {name: localASN, type: long, required: true, description: The autonomous system of the nodes. It may be that of the router.}
  - {name: localPort, type: integer, description: The TCP port on which nodes listen. The default is 179.}
  - {name: multihop, type: boolean, description: Whether the router may be outside of the nodes' links.}
  - {name: nodeSelector, type: io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector, description: The nodes that connect to the router. The default is all.}
  - {name: passwordSecretName, type: string, description: A Secret in kube-system whose key password has the password for TCP MD5 signatures.}
  - {name: peerASN, type: long, required: true, description: The autonomous system of the router.}
  - {name: port, type: integer, description: The router's TCP port. The default is 179.}
- name: dev.troupe.v1.BGPPeerBFD
  description: Bidirectional Forwarding Detection. A session with a router that does not answer it works too.
  fields:
  - {name: enabled, type: boolean, keepsZero: true, description: Whether nodes offer BFD. The default is true.}
  - {name: intervalMilliseconds, type: integer, description: The time between two packets. The default is 300.}
  - {name: multiplier, type: integer, description: The number of lost packets that ends a session. The default is 3.}
- name: dev.troupe.v1.BGPPeerStatus
  description: The state of the sessions with a router. Each Node has the condition bgp.troupe.dev/NAME for its own.
  fields:
  - {name: conditions, type: "[]io.k8s.apimachinery.pkg.apis.meta.v1.Condition", mergeKey: type, description: Ready is true if the sessions of all selected nodes work.}
  - {name: message, type: string, description: The message of the condition Ready.}
  - {name: reason, type: string, description: The reason of the condition Ready.}
  - {name: sessions, type: string, description: "The number of nodes whose session works, and that of the selected nodes, as in 2/3."}
