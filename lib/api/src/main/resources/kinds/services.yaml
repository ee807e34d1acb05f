group: ""
version: v1
kind: Service
plural: services
singular: service
shortNames: [svc]
categories: [all]
namespaced: true
schema: io.k8s.api.core.v1.Service
selectableFields: [spec.clusterIP, spec.type]
subresources:
- {name: status, group: "", version: v1, kind: Service, verbs: [get, patch, update]}
- {name: proxy, group: "", version: v1, kind: ServiceProxyOptions, verbs: [create, delete, get, patch, update]}
