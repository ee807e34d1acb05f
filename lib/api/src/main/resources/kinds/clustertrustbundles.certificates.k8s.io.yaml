group: certificates.k8s.io
version: v1
kind: ClusterTrustBundle
plural: clustertrustbundles
singular: clustertrustbundle
namespaced: false
schema: io.k8s.api.certificates.v1.ClusterTrustBundle
selectableFields: [spec.signerName]
updatesNeedVersion: true
code:
  validation: dev.troupe.api.validation.access.TrustBundleValidation
  printer: dev.troupe.apiserver.table.AccessPrinters#trustBundle
  strategy: dev.troupe.admission.certificate.TrustBundleStrategy
types:
- name: io.k8s.api.certificates.v1.ClusterTrustBundle
  description: CA certificates that pods can mount. Every service account may read them.
  fields:
  - {name: spec, number: 2, type: io.k8s.api.certificates.v1.ClusterTrustBundleSpec, required: true, description: The certificates and their signer.}
- name: io.k8s.api.certificates.v1.ClusterTrustBundleSpec
  description: CA certificates and their signer.
  fields:
  - {name: signerName, number: 1, type: string, description: "The signer whose certificates these CAs verify. With the signer example.com/one, the object's name must begin with example.com:one:, and its author needs the verb attest on that signer."}
  - {name: trustBundle, number: 2, type: string, required: true, description: One or more CA certificates in PEM. Their order has no meaning.}
