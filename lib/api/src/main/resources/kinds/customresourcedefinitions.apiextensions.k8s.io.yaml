group: apiextensions.k8s.io
version: v1
kind: CustomResourceDefinition
plural: customresourcedefinitions
singular: customresourcedefinition
shortNames: [crd, crds]
categories: [api-extensions]
namespaced: false
schema: io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition
updatesNeedVersion: true
subresources:
- {name: status, group: apiextensions.k8s.io, version: v1, kind: CustomResourceDefinition, verbs: [get, patch, update]}
creationRank: 20
code:
  validation: dev.troupe.api.validation.common.KindValidation#PATH_SEGMENT_NAMES
  printer: dev.troupe.apiserver.table.DefinitionPrinter
  strategy: dev.troupe.resource.custom.DefinitionStrategy
