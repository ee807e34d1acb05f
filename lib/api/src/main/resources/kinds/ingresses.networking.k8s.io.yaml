group: networking.k8s.io
version: v1
kind: Ingress
plural: ingresses
singular: ingress
shortNames: [ing]
namespaced: true
schema: io.k8s.api.networking.v1.Ingress
subresources:
- {name: status, group: networking.k8s.io, version: v1, kind: Ingress, verbs: [get, patch, update]}
