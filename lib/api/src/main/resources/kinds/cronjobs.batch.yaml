group: batch
version: v1
kind: CronJob
plural: cronjobs
singular: cronjob
shortNames: [cj]
categories: [all]
namespaced: true
schema: io.k8s.api.batch.v1.CronJob
subresources:
- {name: status, group: batch, version: v1, kind: CronJob, verbs: [get, patch, update]}
