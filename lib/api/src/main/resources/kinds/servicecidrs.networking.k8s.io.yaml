group: networking.k8s.io
version: v1
kind: ServiceCIDR
plural: servicecidrs
singular: servicecidr
namespaced: false
schema: io.k8s.api.networking.v1.ServiceCIDR
subresources:
- {name: status, group: networking.k8s.io, version: v1, kind: ServiceCIDR, verbs: [get, patch, update]}
