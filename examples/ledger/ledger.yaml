apiVersion: v1
kind: Namespace
metadata: {name: ledger}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ledger, namespace: ledger}
spec:
  replicas: 3
  selector: {matchLabels: {app: ledger}}
  # One member leaves at a time. Its successor needs its node, so there is no surge.
  strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
  template:
    metadata:
      labels: {app: ledger}
      annotations:
        # A node that is cut off kills its member, and a replacement starts then instead of after five minutes.
        troupe.dev/stop-after: 15s
    spec:
      serviceAccountName: ledger
      securityContext: {runAsUser: 1000, runAsGroup: 1000}
      # A member needs time to hand over the singleton and its shards.
      terminationGracePeriodSeconds: 60
      affinity:
        # No node has a majority of the members.
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: ledger}}}
      containers:
        - name: ledger
          image: ledger:1
          env:
            - {name: JAVA_TOOL_OPTIONS, value: "-Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1"}
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
          envFrom: [{secretRef: {name: postgres}}]
          ports: [{name: http, containerPort: 8080}, {name: management, containerPort: 7626}]
          resources: {requests: {cpu: 250m, memory: 384Mi}, limits: {memory: 384Mi}}
          readinessProbe: {httpGet: {path: /ready, port: http}, periodSeconds: 2, timeoutSeconds: 5}
          volumeMounts: [{name: identity, mountPath: /run/identity}]
      volumes:
        # The node writes and renews these files. With them, members accept only pods of their own service account.
        - name: identity
          projected:
            sources:
              - podCertificate: {signerName: troupe.dev/pod, keyType: ECDSAP256, credentialBundlePath: credentials.pem}
              - clusterTrustBundle: {signerName: troupe.dev/pod, labelSelector: {}, path: ca.pem}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: ledger, namespace: ledger}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: ledger}}
---
apiVersion: v1
kind: Service
metadata: {name: ledger, namespace: ledger}
spec:
  selector: {app: ledger}
  ports: [{port: 8080}]
---
# Bootstrap finds the other members by listing the pods.
apiVersion: v1
kind: ServiceAccount
metadata: {name: ledger, namespace: ledger}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: ledger, namespace: ledger}
rules: [{apiGroups: [""], resources: [pods], verbs: [list]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: ledger, namespace: ledger}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: ledger}
subjects: [{kind: ServiceAccount, name: ledger, namespace: ledger}]
---
apiVersion: v1
kind: Secret
metadata: {name: postgres, namespace: ledger}
stringData: {POSTGRES_PASSWORD: change-me}
---
apiVersion: v1
kind: Service
metadata: {name: postgres, namespace: ledger}
spec:
  selector: {app: postgres}
  ports: [{port: 5432}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: postgres, namespace: ledger}
spec:
  serviceName: postgres
  selector: {matchLabels: {app: postgres}}
  template:
    metadata: {labels: {app: postgres}}
    spec:
      securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      # There is only one copy of the database, so it runs on a control node, which the local scenarios leave alone.
      nodeSelector: {node-role.kubernetes.io/control-plane: ""}
      tolerations: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]
      containers:
        - name: postgres
          image: postgres:17
          # The open transaction of a member that has lost power would block the next writer of its account.
          args: [-c, idle_in_transaction_session_timeout=10s]
          env: [{name: PGDATA, value: /data/postgres}]
          envFrom: [{secretRef: {name: postgres}}]
          volumeMounts: [{name: data, mountPath: /data}]
          resources: {requests: {cpu: 250m, memory: 256Mi}}
          readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 2, timeoutSeconds: 5}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
