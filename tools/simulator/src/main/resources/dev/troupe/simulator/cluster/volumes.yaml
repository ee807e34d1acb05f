# What a run of "volumes" has. The class comes first, and gets further policies. A run has either "db" or "files".
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: standard, annotations: {local.troupe.dev/move-on-drain: "true"}}
provisioner: local.troupe.dev
volumeBindingMode: WaitForFirstConsumer
---
{apiVersion: v1, kind: Namespace, metadata: {name: default}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: kube-system}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: kube-node-lease}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: shop}
spec:
  replicas: 1
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {storageClassName: standard, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  - {metadata: {name: log}, spec: {storageClassName: standard, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: main, image: "server:1", volumeMounts: [{name: data, mountPath: /data}, {name: log, mountPath: /log}]}]
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: files, namespace: shop},
  spec: {storageClassName: standard, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: files, namespace: shop}
spec:
  replicas: 1
  selector: {matchLabels: {app: files}}
  template:
    metadata: {labels: {app: files}}
    spec:
      volumes: [{name: files, persistentVolumeClaim: {claimName: files}}]
      containers: [{name: main, image: "server:1", volumeMounts: [{name: files, mountPath: /files}]}]
