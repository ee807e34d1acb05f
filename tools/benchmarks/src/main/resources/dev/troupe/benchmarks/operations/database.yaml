apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data
  # Only the step "backup" makes one.
  annotations: {local.troupe.dev/backup: "off"}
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
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      containers:
        - name: database
          image: operations:1
          env: [{name: PGDATA, value: /data/postgres}]
          command:
            - sh
            - -ec
            - |
              [ -d $PGDATA ] || initdb --username=postgres
              chmod 700 $PGDATA
              echo 'host all all all trust' >$PGDATA/pg_hba.conf
              exec postgres -h 0.0.0.0 -k '' -c jit=off
          volumeMounts: [{name: data, mountPath: /data}]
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
