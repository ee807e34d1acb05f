group: admissionregistration.k8s.io
version: v1
kind: MutatingAdmissionPolicy
plural: mutatingadmissionpolicies
singular: mutatingadmissionpolicy
categories: [api-extensions]
namespaced: false
schema: io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicy
