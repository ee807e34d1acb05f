apiVersion: batch/v1
kind: Job
metadata: {name: batch-NUMBER, namespace: work}
spec:
  completions: 10
  parallelism: 5
  template:
    spec: {restartPolicy: Never, containers: [{name: batch, image: "operations:1", command: [seq, "1000"]}]}
---
{apiVersion: v1, kind: Namespace, metadata: {name: round-NUMBER, labels: {age.test/passing: ""}}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: web, namespace: round-NUMBER}}
---
{apiVersion: age.test/v1, kind: ThingKIND, metadata: {name: thing, namespace: round-NUMBER}, size: 1}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: web, namespace: round-NUMBER, annotations: {local.troupe.dev/backup: "off"}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Mi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: web, namespace: round-NUMBER, labels: {app: web}}
spec:
  serviceAccountName: web
  terminationGracePeriodSeconds: 1
  volumes: [{name: web, persistentVolumeClaim: {claimName: web}}]
  containers:
    - name: web
      image: operations:1
      command: [sh, -c, "date | tee /web/index.html; exec httpd -f -h /web"]
      volumeMounts: [{name: web, mountPath: /web}]
---
{apiVersion: v1, kind: Service, metadata: {name: web, namespace: round-NUMBER}, spec: {selector: {app: web}, ports: [{port: 80}]}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web, namespace: round-NUMBER}
spec: {podSelector: {}, ingress: [{ports: [{port: 80}]}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web, namespace: round-NUMBER}
spec:
  rules:
    - host: round-NUMBER.internal
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
