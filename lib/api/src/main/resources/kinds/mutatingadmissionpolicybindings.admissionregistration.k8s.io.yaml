group: admissionregistration.k8s.io
version: v1
kind: MutatingAdmissionPolicyBinding
plural: mutatingadmissionpolicybindings
singular: mutatingadmissionpolicybinding
categories: [api-extensions]
namespaced: false
schema: io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBinding
