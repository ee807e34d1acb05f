group: apiregistration.k8s.io
version: v1
kind: APIService
plural: apiservices
singular: apiservice
categories: [api-extensions]
namespaced: false
schema: io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIService
updatesNeedVersion: true
subresources:
- {name: status, group: apiregistration.k8s.io, version: v1, kind: APIService, verbs: [get, patch, update]}
fields:
  keptByStatus: [labels, annotations, finalizers, ownerReferences]
code:
  defaults: dev.troupe.api.defaults.ServiceDefaults#apiService
  validation: dev.troupe.api.validation.server.ApiServiceValidation
  printer: dev.troupe.apiserver.table.ApiServicePrinter#apiService
types:
- name: io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIService
  description: The server of one group version. Its name is the version, a dot and the group.
  fields:
  - {name: spec, number: 2, type: io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec, description: The group version and its server.}
  - {name: status, number: 3, type: io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceStatus, description: Whether the server answers.}
- name: io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec
  description: A group version and its server.
  fields:
  - {name: service, number: 1, type: io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.ServiceReference, description: The Service of the server. Without it this API server answers the requests itself.}
  - {name: group, number: 2, type: string, description: The name of the group.}
  - {name: version, number: 3, type: string, description: "The version of the group, such as v1."}
  - {name: insecureSkipTLSVerify, number: 4, type: boolean, description: Whether any certificate of the server is accepted. Use caBundle instead.}
  - {name: caBundle, number: 5, type: bytes, atomic: true, description: The CA certificates in PEM that the server's certificate must come from. The default is those of the machine.}
  - {name: groupPriorityMinimum, number: 7, type: integer, required: true, description: Clients prefer groups with a higher priority. The highest one of all versions of the group counts.}
  - {name: versionPriority, number: 8, type: integer, required: true, description: Clients prefer versions of the group with a higher priority.}
- name: io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.ServiceReference
  description: A port of a Service.
  fields:
  - {name: namespace, number: 1, type: string, description: The namespace of the Service.}
  - {name: name, number: 2, type: string, description: The name of the Service.}
  - {name: port, number: 3, type: integer, keepsZero: true, description: The port of the Service. The default is 443.}
- name: io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceStatus
  description: The state of a server.
  fields:
  - {name: conditions, number: 1, type: "[]io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceCondition", mergeKey: type, description: The condition Available.}
- name: io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceCondition
  description: One aspect of a server's state.
  fields:
  - {name: type, number: 1, type: string, required: true, description: The name of the condition.}
  - {name: status, number: 2, type: string, required: true, description: "True, False or Unknown."}
  - {name: lastTransitionTime, number: 3, type: time, description: The time of the last change of the status.}
  - {name: reason, number: 4, type: string, description: The reason of the last change in one word.}
  - {name: message, number: 5, type: string, description: The reason for people.}
