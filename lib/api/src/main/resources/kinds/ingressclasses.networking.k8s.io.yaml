group: networking.k8s.io
version: v1
kind: IngressClass
plural: ingressclasses
singular: ingressclass
namespaced: false
schema: io.k8s.api.networking.v1.IngressClass
