group: admissionregistration.k8s.io
version: v1
kind: MutatingWebhookConfiguration
plural: mutatingwebhookconfigurations
singular: mutatingwebhookconfiguration
categories: [api-extensions]
namespaced: false
schema: io.k8s.api.admissionregistration.v1.MutatingWebhookConfiguration
updatesNeedVersion: true
columns:
- {name: Webhooks, path: "/webhooks#", type: integer, description: The number of webhooks in this configuration.}
code:
  defaults: dev.troupe.api.defaults.AdmissionDefaults#mutatingWebhooks
  validation: dev.troupe.api.validation.server.WebhookConfigurationValidation
  strategy: dev.troupe.admission.policy.AdmissionStrategy#WEBHOOKS
