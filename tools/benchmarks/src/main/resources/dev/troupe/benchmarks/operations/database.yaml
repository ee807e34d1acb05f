apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: log}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 3Gi}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: $SIZE}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: database}
spec:
  serviceName: database
  selector: {matchLabels: {app: database}}
  template:
    metadata: {labels: {app: database}}
    spec:
      securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      volumes:
        - {name: data, persistentVolumeClaim: {claimName: data}}
        - {name: log, persistentVolumeClaim: {claimName: log}}
      containers:
        - name: database
          image: operations:1
          env: [{name: PGDATA, value: /data/postgres}]
          command:
            - sh
            - -ec
            - |
              [ -d $PGDATA ] || initdb --username=postgres --waldir=/log/wal --data-checksums
              chmod 700 $PGDATA
              echo 'host all all all trust' >$PGDATA/pg_hba.conf
              exec postgres -h 0.0.0.0 -k '' -c jit=off -c wal_level=minimal -c max_wal_senders=0
          volumeMounts: [{name: data, mountPath: /data}, {name: log, mountPath: /log}]
          resources: {requests: {cpu: 500m}}
          readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 2, timeoutSeconds: 10}
          # After SIGTERM, PostgreSQL would wait for its clients to leave.
          lifecycle: {preStop: {exec: {command: [kill, -INT, "1"]}}}
---
apiVersion: v1
kind: Service
metadata: {name: database}
spec:
  type: LoadBalancer
  loadBalancerIP: $ADDRESS
  selector: {app: database}
  ports: [{port: 5432}]
