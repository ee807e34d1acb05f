# One valid object of each kind, with many of its structs, for tests that write them in every way.
apiVersion: v1
kind: Pod
metadata: {name: sample, namespace: default, labels: {app: web}, annotations: {a: b}}
spec:
  securityContext: {runAsUser: 0, fsGroup: 5, seccompProfile: {type: RuntimeDefault}}
  tolerations: [{key: a, operator: Exists}]
  topologySpreadConstraints:
  - {maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: web}}}
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}]}]
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - {weight: 1, podAffinityTerm: {topologyKey: zone, labelSelector: {matchLabels: {app: web}}}}
  hostAliases: [{ip: 10.0.0.1, hostnames: [a]}]
  dnsConfig: {options: [{name: ndots, value: "2"}]}
  volumes:
  - {name: cache, emptyDir: {sizeLimit: 1Gi}}
  - {name: settings, configMap: {name: web, items: [{key: a, path: a}]}}
  - {name: secret, secret: {secretName: web}}
  - {name: host, hostPath: {path: /tmp}}
  - {name: about, downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}}
  - {name: all, projected: {sources: [{secret: {name: a}}]}}
  initContainers:
  - {name: first, image: "busybox:1.37", restartPolicy: Always}
  containers:
  - name: main
    image: nginx:1.27
    command: [sleep, "3600"]
    ports: [{containerPort: 80, name: http}]
    env:
    - {name: COLOUR, value: red}
    - {name: EMPTY}
    - {name: NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
    - {name: CPU, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}
    envFrom: [{configMapRef: {name: a}}]
    volumeMounts: [{name: cache, mountPath: /cache}]
    resources: {limits: {cpu: 500m, memory: 128Mi}}
    livenessProbe: {httpGet: {port: 80, httpHeaders: [{name: a, value: b}]}}
    readinessProbe: {exec: {command: ["true"]}}
    startupProbe: {tcpSocket: {port: http}}
    lifecycle: {preStop: {exec: {command: ["true"]}}}
    securityContext: {privileged: false, capabilities: {drop: [ALL]}}
---
apiVersion: v1
kind: PodTemplate
metadata: {name: sample, namespace: default}
template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: nginx}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: sample, namespace: default}
spec:
  replicas: 0
  selector: {matchLabels: {app: web}, matchExpressions: [{key: app, operator: Exists}]}
  strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: nginx, env: [{name: A}], ports: [{containerPort: 80}]}]}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: sample, namespace: default}
spec:
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: nginx}]}}
---
apiVersion: v1
kind: ReplicationController
metadata: {name: sample, namespace: default}
spec: {template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: nginx}]}}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: sample, namespace: default}
spec:
  selector: {matchLabels: {app: web}}
  updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: nginx}]}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: sample, namespace: default}
spec:
  serviceName: web
  ordinals: {start: 1}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}]}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: sample}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: unused
  hostPath: {path: /srv/sample}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: sample, namespace: default}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: sample, namespace: default}
data: {a: "", b: c}
binaryData: {c: AA==}
---
apiVersion: v1
kind: Secret
metadata: {name: sample, namespace: default}
data: {a: "", b: AA==}
---
apiVersion: v1
kind: Namespace
metadata: {name: sample}
---
apiVersion: v1
kind: Node
metadata: {name: sample}
spec: {podCIDR: 10.1.0.0/24, podCIDRs: [10.1.0.0/24], taints: [{key: a, effect: NoSchedule}]}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: sample, namespace: default}
imagePullSecrets: [{name: a}]
---
apiVersion: v1
kind: Service
metadata: {name: sample, namespace: default}
spec:
  selector: {app: web}
  ports: [{port: 80}]
  clusterIP: None
  clusterIPs: [None]
  sessionAffinity: ClientIP
---
apiVersion: v1
kind: Endpoints
metadata: {name: sample, namespace: default}
subsets: [{addresses: [{ip: 10.0.0.1}], ports: [{port: 80}]}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: sample, namespace: default}
addressType: IPv4
endpoints: [{addresses: [10.0.0.1], conditions: {ready: false}}]
ports: [{port: 80}]
---
apiVersion: v1
kind: Event
metadata: {name: sample, namespace: default}
involvedObject: {kind: Pod, name: a, namespace: default}
reason: Started
type: Normal
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: sample, namespace: default}
spec: {holderIdentity: a, leaseDurationSeconds: 10}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: sample, namespace: default}
spec:
  podSelector: {}
  ingress: [{from: [{podSelector: {matchLabels: {a: b}}, namespaceSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8}}], ports: [{port: 80}]}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: sample, namespace: default}
spec:
  tls: [{hosts: [a.example], secretName: a}]
  defaultBackend: {service: {name: a, port: {number: 80}}}
  rules: [{host: a.example, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: a, port: {name: http}}}}]}}]
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: sample}
spec: {controller: example.com/a, parameters: {kind: ConfigMap, name: a}}
---
apiVersion: networking.k8s.io/v1
kind: IPAddress
metadata: {name: 10.96.0.7}
spec: {parentRef: {resource: services, name: a, namespace: default}}
---
apiVersion: networking.k8s.io/v1
kind: ServiceCIDR
metadata: {name: sample}
spec: {cidrs: [10.96.0.0/16]}
---
apiVersion: troupe.dev/v1
kind: BGPPeer
metadata: {name: sample}
spec: {address: 192.168.10.1, peerASN: 64512, localASN: 4200000000, bfd: {enabled: false}}
---
apiVersion: troupe.dev/v1
kind: VolumeCopy
metadata: {name: sample}
spec: {purpose: Standby, form: FileSystem, nodeName: b, volumeName: data, intervalSeconds: 10, source: {nodeName: a, volumeName: data}}
---
apiVersion: troupe.dev/v1
kind: VolumeOperation
metadata: {name: sample, namespace: default}
spec: {type: Move, claimName: data}
---
apiVersion: troupe.dev/v1
kind: RegistryImage
metadata: {name: app-1-f32587e6607e, namespace: default}
spec:
  repository: app
  tag: "1"
  digest: sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a
  mediaType: application/vnd.oci.image.manifest.v1+json
  pushTime: "2026-01-01T00:00:00Z"
---
apiVersion: troupe.dev/v1
kind: IPAddressPool
metadata: {name: sample}
spec: {addresses: [192.168.10.0/28], autoAssign: false}
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: sample}
value: 0
---
apiVersion: apps/v1
kind: ControllerRevision
metadata: {name: sample, namespace: default}
revision: 1
data: {a: ""}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: sample}
provisioner: disk.example.com
parameters: {type: ssd}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttributesClass
metadata: {name: sample}
driverName: disk.example.com
parameters: {type: ssd}
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: disk.example.com}
spec: {attachRequired: false}
---
apiVersion: storage.k8s.io/v1
kind: CSINode
metadata: {name: sample}
spec: {drivers: [{name: disk.example.com, nodeID: n1, topologyKeys: [zone]}]}
---
apiVersion: storage.k8s.io/v1
kind: CSIStorageCapacity
metadata: {name: sample, namespace: default}
storageClassName: fast
capacity: 1Gi
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: sample}
spec: {attacher: disk.example.com, nodeName: node-1, source: {persistentVolumeName: pv}}
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: sample}
spec: {selectors: [{cel: {expression: "true"}}]}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: sample, namespace: default}
spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu.example.com}}]}}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: sample, namespace: default}
spec: {spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu.example.com}}]}}}
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: {name: sample}
spec:
  driver: gpu.example.com
  nodeName: node-1
  pool: {name: node-1, resourceSliceCount: 1}
  devices: [{name: gpu-0, attributes: {model: {string: a100}}, capacity: {memory: {value: 40Gi}}}]
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1alpha1.wardle.example.com}
spec:
  group: wardle.example.com
  version: v1alpha1
  service: {namespace: wardle, name: api}
  caBundle: Y2E=
  groupPriorityMinimum: 2000
  versionPriority: 200
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: {name: sample}
spec:
  priorityLevelConfiguration: {name: low}
  rules:
  - subjects: [{kind: User, user: {name: bob}}]
    resourceRules: [{verbs: [get], apiGroups: [""], resources: [pods], namespaces: ["*"]}]
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: sample}
spec: {type: Limited, limited: {limitResponse: {type: Queue, queuing: {}}}}
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: sample}
handler: crun
overhead: {podFixed: {memory: 10Mi}}
scheduling: {nodeSelector: {a: b}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: sample, namespace: default}
rules:
- {apiGroups: [""], resources: [pods, pods/log], resourceNames: [web], verbs: [get, list]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "system:sample"}
aggregationRule:
  clusterRoleSelectors:
  - matchLabels: {example: "true"}
    matchExpressions: [{key: tier, operator: In, values: [a]}]
rules:
- {nonResourceURLs: [/metrics], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: sample, namespace: default}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: sample}
subjects:
- {kind: ServiceAccount, name: default, namespace: default}
- {kind: User, name: alice, apiGroup: rbac.authorization.k8s.io}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: sample}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {kind: Group, name: devs, apiGroup: rbac.authorization.k8s.io}
---
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: sample}
spec:
  request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIWk1JR0JBZ0VBTUI4eERUQUxCZ05WQkFvTUJHUmxkbk14RGpBTUJnTlZCQU1NQldGc2FXTmxNRmt3RXdZSApLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFUkUvc2xJcVVlbTM0a2d3K2RUSHN5bU9LTk83N1RvQ2ZQeElxCnNjV0xvNXFYQ25ySjJEYXpEWGVmT3QwZnlJcjRXZTBWcHV4dStEYkxZVW9Eb0ozWnNhQUFNQW9HQ0NxR1NNNDkKQkFNQ0EwY0FNRVFDSUNvN3ZBeDBtMmFHK3RlbkF0bkU3eUw5R29IQ1RPOVpReDdLdmgxTmlnYWlBaUI5cDJvSgphN3hNNlJGM3VxT1ptdEcvdFA4UmlWT0JFUlA5WVN1NGlRdVZ3UT09Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=
  signerName: kubernetes.io/kube-apiserver-client
  expirationSeconds: 3600
  usages: [client auth]
---
apiVersion: certificates.k8s.io/v1
kind: ClusterTrustBundle
metadata: {name: sample}
spec:
  trustBundle: "-----BEGIN CERTIFICATE-----\nMIIBeDCCAR2gAwIBAgIUGs+QPeshWgbBmIwaxeejORygNFYwCgYIKoZIzj0EAwIw\nETEPMA0GA1UEAwwGc2FtcGxlMB4XDTI3MDEwNDE2MTYxM1oXDTM3MDEwMTE2MTYx\nM1owETEPMA0GA1UEAwwGc2FtcGxlMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE\nRjHQw/zQVud75/zx0jwA2FqWl6LDbDwpQ6GdUG1Nd49mi/UZR2SteALAotcvrRcD\no6SELAN8rq4mTk9YSDqtK6NTMFEwHQYDVR0OBBYEFMIFupoQbo9I/G+Eo+MhdXBb\nOly9MB8GA1UdIwQYMBaAFMIFupoQbo9I/G+Eo+MhdXBbOly9MA8GA1UdEwEB/wQF\nMAMBAf8wCgYIKoZIzj0EAwIDSQAwRgIhANIMGTBBEuu/5T7kO3kd9R6OKN2DbBqZ\nmoqQLDzFMWLNAiEA0SxFrH01MxzWwmQie/oeLbDOvDzEp9Hj/VbHn+M9R8o=\n-----END CERTIFICATE-----\n"
---
apiVersion: certificates.k8s.io/v1
kind: PodCertificateRequest
metadata: {name: sample, namespace: default}
spec:
  signerName: example.com/none
  podName: web
  podUID: a
  serviceAccountName: default
  serviceAccountUID: b
  nodeName: none
  nodeUID: c
  stubPKCS10Request: MIG5MGICAQAwADBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABEYx0MP80Fbne+f88dI8ANhalpeiw2w8KUOhnVBtTXePZov1GUdkrXgCwKLXL60XA6OkhCwDfK6uJk5PWEg6rSugADAKBggqhkjOPQQDAgNHADBEAiBUzI/bRYCArgzAJSvsunDX/qhO7K8cWYajgzlCeqGtkQIgGbR62vF710gNahTk1Z6+PbEfCPmMwS4i6NPhJyp1Igo=
---
apiVersion: v1
kind: LimitRange
metadata: {name: sample, namespace: default}
spec: {limits: [{type: Container}]}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: sample, namespace: default}
spec: {hard: {pods: "1"}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: sample, namespace: default}
spec: {minAvailable: 1}
---
apiVersion: batch/v1
kind: Job
metadata: {name: sample, namespace: default}
spec:
  completions: 3
  completionMode: Indexed
  backoffLimitPerIndex: 1
  maxFailedIndexes: 1
  podFailurePolicy:
    rules:
    - {action: FailIndex, onExitCodes: {containerName: main, operator: In, values: [1, 2]}}
    - {action: Ignore, onPodConditions: [{type: DisruptionTarget}]}
  successPolicy: {rules: [{succeededIndexes: "0,2", succeededCount: 1}]}
  manualSelector: true
  selector: {matchLabels: {app: sample}}
  template:
    metadata: {labels: {app: sample}}
    spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.37"}]}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: sample, namespace: default}
spec:
  schedule: "*/5 * * * *"
  timeZone: Europe/Berlin
  jobTemplate:
    metadata: {labels: {app: report}}
    spec: {template: {spec: {restartPolicy: OnFailure, containers: [{name: main, image: "busybox:1.37"}]}}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: sample, namespace: default}
spec:
  minReplicas: 1
  maxReplicas: 3
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: sample}
  metrics:
  - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}
  - {type: Pods, pods: {metric: {name: packets, selector: {matchLabels: {app: web}}}, target: {type: AverageValue, averageValue: 1k}}}
  behavior:
    scaleDown: {stabilizationWindowSeconds: 60, policies: [{type: Pods, value: 1, periodSeconds: 60}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: checks}
webhooks:
- name: checks.example.com
  clientConfig: {service: {name: checks, namespace: default, path: /check}}
  rules:
  - {operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}
  sideEffects: None
  admissionReviewVersions: [v1]
  objectSelector: {matchLabels: {app: web}}
  matchConditions: [{name: not-mine, expression: "request.userInfo.username != 'me'"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: changes}
webhooks:
- name: changes.example.com
  clientConfig: {url: "https://changes.example.com/change"}
  rules:
  - {operations: [CREATE, UPDATE], apiGroups: [apps], apiVersions: [v1], resources: [deployments], scope: Namespaced}
  sideEffects: NoneOnDryRun
  admissionReviewVersions: [v1]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: replicas.example.com}
spec:
  matchConstraints:
    resourceRules:
    - {operations: [CREATE], apiGroups: [apps], apiVersions: [v1], resources: [deployments]}
  variables: [{name: count, expression: object.spec.replicas}]
  validations: [{expression: variables.count > 1, message: needs two replicas}]
  auditAnnotations: [{key: count, valueExpression: string(variables.count)}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: replicas}
spec:
  policyName: replicas.example.com
  validationActions: [Deny]
  matchResources: {namespaceSelector: {matchLabels: {tier: prod}}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: labels.example.com}
spec:
  matchConstraints:
    resourceRules:
    - {operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}
  mutations:
  - patchType: ApplyConfiguration
    applyConfiguration: {expression: "Object{metadata: Object.metadata{labels: {'a': 'b'}}}"}
  reinvocationPolicy: IfNeeded
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: labels}
spec:
  policyName: labels.example.com
  paramRef: {name: values, namespace: default, parameterNotFoundAction: Allow}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: widgets.example.com
spec:
  group: example.com
  scope: Namespaced
  names: {plural: widgets, singular: widget, kind: Widget, listKind: WidgetList, shortNames: [wi]}
  conversion: {strategy: None}
  versions:
  - name: v1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - {name: Size, type: integer, jsonPath: .spec.size}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              size: {type: integer, minimum: 0, default: 0}
