group: networking.k8s.io
version: v1
kind: NetworkPolicy
plural: networkpolicies
singular: networkpolicy
shortNames: [netpol]
namespaced: true
schema: io.k8s.api.networking.v1.NetworkPolicy
