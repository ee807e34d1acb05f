group: resource.k8s.io
version: v1
kind: ResourceClaimTemplate
plural: resourceclaimtemplates
singular: resourceclaimtemplate
namespaced: true
schema: io.k8s.api.resource.v1.ResourceClaimTemplate
code:
  defaults: dev.troupe.api.defaults.DeviceDefaults#template
  validation: dev.troupe.api.validation.device.ResourceClaimTemplateValidation
  strategy: dev.troupe.resource.device.ClaimTemplateStrategy
