group: certificates.k8s.io
version: v1
kind: PodCertificateRequest
plural: podcertificaterequests
singular: podcertificaterequest
namespaced: true
schema: io.k8s.api.certificates.v1.PodCertificateRequest
selectableFields: [spec.signerName, spec.podName, spec.nodeName]
subresources:
- {name: status, group: certificates.k8s.io, version: v1, kind: PodCertificateRequest, verbs: [get, patch, update]}
updatesNeedVersion: true
fields:
  keptByStatus: [labels, annotations, finalizers, ownerReferences]
code:
  defaults: dev.troupe.api.defaults.CertificateDefaults#podRequest
  validation: dev.troupe.api.validation.access.PodCertificateRequestValidation
  printer: dev.troupe.apiserver.table.AccessPrinters#podCertificateRequest
  strategy: dev.troupe.admission.certificate.PodCertificateRequestStrategy
  controller: dev.troupe.certificates.pod.PodCertificateRequestController
types:
- name: io.k8s.api.certificates.v1.PodCertificateRequest
  description: A node's request for a certificate for one of its pods. Nodes make these for projected volumes with a podCertificate.
  fields:
  - {name: spec, number: 2, type: io.k8s.api.certificates.v1.PodCertificateRequestSpec, required: true, description: The pod and its public key.}
  - {name: status, number: 3, type: io.k8s.api.certificates.v1.PodCertificateRequestStatus, description: The signer's answer.}
- name: io.k8s.api.certificates.v1.PodCertificateRequestSpec
  description: The pod and its public key. No field can be changed.
  fields:
  - {name: signerName, number: 1, type: string, required: true, description: The signer that is to answer.}
  - {name: podName, number: 2, type: string, required: true, description: The name of the pod.}
  - {name: podUID, number: 3, type: string, required: true, description: The uid of the pod.}
  - {name: serviceAccountName, number: 4, type: string, required: true, description: The name of the pod's service account.}
  - {name: serviceAccountUID, number: 5, type: string, required: true, description: The uid of the pod's service account.}
  - {name: nodeName, number: 6, type: string, required: true, description: The name of the pod's node.}
  - {name: nodeUID, number: 7, type: string, required: true, description: The uid of the pod's node.}
  - {name: maxExpirationSeconds, number: 8, type: integer, keepsZero: true, description: "The longest life of the certificate, from one hour to 91 days. The default is one day."}
  - {name: unverifiedUserAnnotations, number: 11, type: "map[string]string", description: "What the pod's author tells the signer, which nobody has checked."}
  - {name: stubPKCS10Request, number: 12, type: bytes, required: true, description: "A PKCS #10 request in DER, which carries the public key and proves that the node has the private key."}
- name: io.k8s.api.certificates.v1.PodCertificateRequestStatus
  description: The signer's answer. It cannot be changed once it has one of the conditions.
  fields:
  - {name: conditions, number: 1, type: "[]io.k8s.apimachinery.pkg.apis.meta.v1.Condition", mergeKey: type, description: "One of Issued, Denied and Failed."}
  - {name: certificateChain, number: 2, type: string, description: "The certificate in PEM, followed by those of intermediate CAs."}
  - {name: notBefore, number: 4, type: time, description: The time at which the certificate becomes valid.}
  - {name: beginRefreshAt, number: 5, type: time, description: The time from which the node should ask for a new certificate.}
  - {name: notAfter, number: 6, type: time, description: The time at which the certificate expires.}
