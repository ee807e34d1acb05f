group: admissionregistration.k8s.io
version: v1
kind: ValidatingAdmissionPolicy
plural: validatingadmissionpolicies
singular: validatingadmissionpolicy
categories: [api-extensions]
namespaced: false
schema: io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicy
updatesNeedVersion: true
subresources:
- {name: status, group: admissionregistration.k8s.io, version: v1, kind: ValidatingAdmissionPolicy, verbs: [get, patch, update]}
fields:
  keptByStatus: [labels, annotations, finalizers, ownerReferences]
code:
  defaults: dev.troupe.api.defaults.AdmissionDefaults#policy
  validation: dev.troupe.api.validation.server.AdmissionPolicyValidation#VALIDATING
  printer: dev.troupe.apiserver.table.AdmissionPrinters#validatingPolicy
  strategy: dev.troupe.admission.policy.AdmissionStrategy#POLICY
