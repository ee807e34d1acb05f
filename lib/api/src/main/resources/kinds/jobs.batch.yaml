group: batch
version: v1
kind: Job
plural: jobs
singular: job
categories: [all]
namespaced: true
schema: io.k8s.api.batch.v1.Job
selectableFields: [status.successful]
subresources:
- {name: status, group: batch, version: v1, kind: Job, verbs: [get, patch, update]}
fields:
  podTemplate: [spec, template]
code:
  defaults: dev.troupe.api.defaults.JobDefaults#job
  validation: dev.troupe.api.validation.batch.JobValidation
  warnings: dev.troupe.api.validation.batch.JobWarnings
  printer: dev.troupe.apiserver.table.JobPrinter
  strategy: dev.troupe.workload.job.JobStrategy
  controller: dev.troupe.workload.job.JobController
