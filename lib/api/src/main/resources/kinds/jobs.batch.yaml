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
