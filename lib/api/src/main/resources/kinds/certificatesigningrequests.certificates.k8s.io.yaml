group: certificates.k8s.io
version: v1
kind: CertificateSigningRequest
plural: certificatesigningrequests
singular: certificatesigningrequest
shortNames: [csr]
namespaced: false
schema: io.k8s.api.certificates.v1.CertificateSigningRequest
selectableFields: [spec.signerName]
subresources:
- {name: status, group: certificates.k8s.io, version: v1, kind: CertificateSigningRequest, verbs: [get, patch, update]}
- {name: approval, group: certificates.k8s.io, version: v1, kind: CertificateSigningRequest, verbs: [get, patch, update]}
code:
  validation: dev.troupe.api.validation.access.CertificateRequestValidation
  printer: dev.troupe.apiserver.table.AccessPrinters#certificateRequest
  strategy: dev.troupe.resource.rbac.CertificateRequestStrategy
