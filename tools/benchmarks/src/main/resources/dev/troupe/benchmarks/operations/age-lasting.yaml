---
{apiVersion: v1, kind: Namespace, metadata: {name: work}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: app, namespace: work}
spec:
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "operations:1", command: [/bin/busybox, httpd, -f], readinessProbe: {tcpSocket: {port: 80}}}]
---
{apiVersion: v1, kind: Service, metadata: {name: app, namespace: work}, spec: {selector: {app: app}, ports: [{port: 80}]}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: files
  namespace: work
  annotations: {local.troupe.dev/backup: 3m, local.troupe.dev/snapshots: "every=2m,keep=2", local.troupe.dev/standby: 1m}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Mi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: files, namespace: work}
spec:
  terminationGracePeriodSeconds: 1
  volumes: [{name: files, persistentVolumeClaim: {claimName: files}}]
  containers:
    - name: files
      image: operations:1
      command: [sh, -c, "while sleep 10; do head -c 1000000 /dev/urandom >/files/file; done"]
      volumeMounts: [{name: files, mountPath: /files}]
