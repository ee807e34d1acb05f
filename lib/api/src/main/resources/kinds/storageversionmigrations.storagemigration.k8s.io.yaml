group: storagemigration.k8s.io
version: v1
kind: StorageVersionMigration
plural: storageversionmigrations
singular: storageversionmigration
namespaced: false
schema: io.k8s.api.storagemigration.v1.StorageVersionMigration
updatesNeedVersion: true
subresources:
- {name: status, group: storagemigration.k8s.io, version: v1, kind: StorageVersionMigration, verbs: [get, patch, update]}
fields:
  keptByStatus: [labels, annotations, finalizers, ownerReferences]
code:
  validation: dev.troupe.api.validation.server.StorageMigrationValidation
  printer: dev.troupe.apiserver.table.StorageMigrationPrinter
  controller: dev.troupe.resource.migration.StorageMigrationController
types:
- name: io.k8s.api.storagemigration.v1.StorageVersionMigration
  description: A request to store all objects of a resource in its present storage version. It runs once.
  fields:
  - {name: spec, number: 2, type: io.k8s.api.storagemigration.v1.StorageVersionMigrationSpec, description: The request. It cannot be changed.}
  - {name: status, number: 3, type: io.k8s.api.storagemigration.v1.StorageVersionMigrationStatus, description: The progress.}
- name: io.k8s.api.storagemigration.v1.StorageVersionMigrationSpec
  description: The request.
  fields:
  - {name: resource, number: 1, type: io.k8s.apimachinery.pkg.apis.meta.v1.GroupResource, required: true, description: The resource whose objects are migrated.}
- name: io.k8s.api.storagemigration.v1.StorageVersionMigrationStatus
  description: The progress.
  fields:
  - {name: conditions, number: 1, type: "[]io.k8s.apimachinery.pkg.apis.meta.v1.Condition", mergeKey: type, description: "Running, and at the end Succeeded or Failed."}
  - {name: resourceVersion, number: 2, type: string, description: The cluster's revision at the start of the migration.}
- name: io.k8s.apimachinery.pkg.apis.meta.v1.GroupResource
  description: A resource in all its versions.
  fields:
  - {name: group, number: 1, type: string, required: true, description: "The API group, which is empty for the core group."}
  - {name: resource, number: 2, type: string, required: true, description: The plural name in lower case.}
