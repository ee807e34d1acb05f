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
