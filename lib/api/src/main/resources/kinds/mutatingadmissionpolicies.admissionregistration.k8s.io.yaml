group: admissionregistration.k8s.io
version: v1
kind: MutatingAdmissionPolicy
plural: mutatingadmissionpolicies
singular: mutatingadmissionpolicy
categories: [api-extensions]
namespaced: false
schema: io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicy
updatesNeedVersion: true
code:
  defaults: dev.troupe.api.defaults.AdmissionDefaults#policy
  validation: dev.troupe.api.validation.server.AdmissionPolicyValidation#MUTATING
  printer: dev.troupe.apiserver.table.AdmissionPrinters#mutatingPolicy
  strategy: dev.troupe.admission.policy.AdmissionStrategy#POLICY
