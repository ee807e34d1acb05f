group: admissionregistration.k8s.io
version: v1
kind: ValidatingAdmissionPolicyBinding
plural: validatingadmissionpolicybindings
singular: validatingadmissionpolicybinding
categories: [api-extensions]
namespaced: false
schema: io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBinding
