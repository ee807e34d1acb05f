group: resource.k8s.io
version: v1
kind: ResourceClaimTemplate
plural: resourceclaimtemplates
singular: resourceclaimtemplate
namespaced: true
schema: io.k8s.api.resource.v1.ResourceClaimTemplate
onlyStored: true
