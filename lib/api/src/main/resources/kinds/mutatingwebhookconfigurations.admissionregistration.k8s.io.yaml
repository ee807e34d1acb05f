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
