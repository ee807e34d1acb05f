group: admissionregistration.k8s.io
version: v1
kind: ValidatingWebhookConfiguration
plural: validatingwebhookconfigurations
singular: validatingwebhookconfiguration
categories: [api-extensions]
namespaced: false
schema: io.k8s.api.admissionregistration.v1.ValidatingWebhookConfiguration
updatesNeedVersion: true
columns:
- {name: Webhooks, path: "/webhooks#", type: integer, description: The number of webhooks in this configuration.}
code:
  defaults: dev.troupe.api.defaults.AdmissionDefaults#validatingWebhooks
  validation: dev.troupe.api.validation.server.WebhookConfigurationValidation
  strategy: dev.troupe.admission.policy.AdmissionStrategy#WEBHOOKS
