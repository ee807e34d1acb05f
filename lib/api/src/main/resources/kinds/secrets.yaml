group: ""
version: v1
kind: Secret
plural: secrets
singular: secret
namespaced: true
schema: io.k8s.api.core.v1.Secret
selectableFields: [type]
columns:
- {name: Type, path: "/type", type: string, description: "Used to facilitate programmatic handling of secret data."}
- {name: Data, path: "/data#", type: string, description: "The number of entries."}
creationRank: 160
code:
  defaults: dev.troupe.api.defaults.SecretDefaults#apply
  validation: dev.troupe.api.validation.core.SecretValidation
  warnings: dev.troupe.api.validation.access.CertificateWarnings#SECRET
