# PostgreSQL on a copy of the snapshot. Because of the two block devices, a copy of all volumes pauses the pod's control group.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: copy, namespace: shop}
spec:
  selector: {matchLabels: {app: copy}}
  template:
    metadata: {labels: {app: copy}}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: postgres
          image: servers:1
          command: [tini, --, sh, -ec, 'chmod 700 /data/db; exec postgres -D /data/db -k /tmp']
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts: [{name: data, mountPath: /data}]
          volumeDevices: [{name: raw, devicePath: /dev/raw}, {name: spare, devicePath: /dev/spare}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 2Gi}}
        dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: first}
    - metadata: {name: spare}
      spec: {accessModes: [ReadWriteOnce], volumeMode: Block, resources: {requests: {storage: 16Mi}}}
    - metadata: {name: raw}
      spec: {accessModes: [ReadWriteOnce], volumeMode: Block, resources: {requests: {storage: 16Mi}}}
