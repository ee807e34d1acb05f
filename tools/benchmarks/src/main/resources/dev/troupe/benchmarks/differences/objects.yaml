# One valid object of each kind. Each is created, read, listed, patched, updated and deleted, and is sent with several faults.
# apiVersion is that of the kind, and the name is $NAME-a, unless they are given. $NAME is the name of the namespace.
# No object may have an effect on its cluster: no scheduler takes the pods, and no webhook or policy matches anything.
- kind: Pod
  metadata: {labels: {app: web}}
  spec:
    schedulerName: none
    securityContext: {runAsUser: 0, fsGroup: 5, seccompProfile: {type: RuntimeDefault}}
    tolerations: [{key: a, operator: Exists}]
    topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: web}}}]
    affinity:
      nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {}}]}
    hostAliases: [{ip: 10.0.0.1, hostnames: [a]}]
    dnsConfig: {options: [{name: ndots, value: "2"}]}
    volumes:
    - {name: cache, emptyDir: {sizeLimit: 1Gi}}
    - {name: settings, configMap: {name: web, items: [{key: a, path: a}]}}
    - {name: about, downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}}
    - {name: all, projected: {}}
    initContainers: [{name: first, image: "busybox:1.37", restartPolicy: Always}]
    containers:
    - name: main
      image: nginx:1.27
      ports: [{containerPort: 80, name: http}]
      env: [{name: EMPTY}, {name: CPU, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}]
      volumeMounts: [{name: cache, mountPath: /cache}]
      resources: {limits: {cpu: 0.5, memory: 128Mi}}
      livenessProbe: {httpGet: {port: 80, httpHeaders: [{name: a}]}}
      readinessProbe: {grpc: {port: 81}}
      lifecycle: {preStop: {sleep: {seconds: 1}}}
- {kind: PodTemplate, template: {spec: {containers: [{name: main, image: nginx}]}}}
- kind: Deployment
  spec:
    replicas: 0
    selector: {matchLabels: {app: a}}
    template: {metadata: {labels: {app: a}}, spec: {schedulerName: none, containers: [{name: main, image: nginx}]}}
- kind: ReplicaSet
  spec:
    selector: {matchLabels: {app: b}}
    template: {metadata: {labels: {app: b}}, spec: {schedulerName: none, containers: [{name: main, image: nginx}]}}
- kind: ReplicationController
  spec: {template: {metadata: {labels: {app: c}}, spec: {schedulerName: none, containers: [{name: main, image: nginx}]}}}
- kind: DaemonSet
  spec:
    selector: {matchLabels: {app: d}}
    template: {metadata: {labels: {app: d}}, spec: {nodeSelector: {$NAME: none}, containers: [{name: main, image: nginx}]}}
- kind: StatefulSet
  spec:
    replicas: 0
    ordinals: {}
    selector: {matchLabels: {app: e}}
    template: {metadata: {labels: {app: e}}, spec: {schedulerName: none, containers: [{name: main, image: nginx}]}}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
- {kind: ControllerRevision, revision: 1, data: {a: ""}}
- kind: Job
  spec:
    suspend: true
    completions: 3
    completionMode: Indexed
    backoffLimitPerIndex: 1
    podFailurePolicy: {rules: [{action: Ignore, onPodConditions: [{type: DisruptionTarget}]}]}
    template: {spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.37"}]}}
- kind: CronJob
  spec:
    schedule: "*/5 * * * *"
    suspend: true
    timeZone: Europe/Berlin
    jobTemplate: {spec: {template: {spec: {restartPolicy: OnFailure, containers: [{name: main, image: "busybox:1.37"}]}}}}
- kind: HorizontalPodAutoscaler
  spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: none}, behavior: {scaleDown: {stabilizationWindowSeconds: 60}}}
- {kind: PodDisruptionBudget, spec: {minAvailable: 1, selector: {matchLabels: {app: none}}}}
- {kind: ConfigMap, data: {a: "", b: c}, binaryData: {c: AA==}}
- {kind: Secret, data: {a: "", b: AA==}, stringData: {c: d}}
- {kind: ServiceAccount, imagePullSecrets: [{name: a}]}
- {kind: Namespace}
- {kind: Event, involvedObject: {kind: Pod, name: a, namespace: $NAME}, reason: Started, type: Normal}
- {kind: Lease, spec: {holderIdentity: a, leaseDurationSeconds: 10}}
- {kind: LimitRange, spec: {limits: [{type: Container, max: {cpu: 64}}]}}
- {kind: ResourceQuota, spec: {hard: {count/others.example.com: "1"}}}
- {kind: PriorityClass, description: None.}
- {kind: RuntimeClass, handler: crun, overhead: {podFixed: {memory: 10Mi}}, scheduling: {nodeSelector: {a: b}}}
- {kind: Service, spec: {selector: {app: none}, ports: [{port: 80}], sessionAffinity: ClientIP}}
- {kind: Endpoints, metadata: {name: alone}, subsets: [{addresses: [{ip: 10.0.0.1}], ports: [{port: 80}]}]}
- {kind: EndpointSlice, addressType: IPv4, endpoints: [{addresses: [10.0.0.1]}], ports: [{port: 80}]}
- kind: NetworkPolicy
  spec: {ingress: [{from: [{podSelector: {matchLabels: {a: b}}, namespaceSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8}}], ports: [{port: 80}]}]}
- kind: Ingress
  spec:
    ingressClassName: none
    tls: [{hosts: [a.example], secretName: a}]
    rules: [{host: a.example, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: a, port: {name: http}}}}]}}]
- {kind: IngressClass, spec: {controller: example.com/a, parameters: {kind: ConfigMap, name: a}}}
- {kind: IPAddress, metadata: {name: 192.0.2.7}, spec: {parentRef: {resource: others, name: a, namespace: $NAME}}}
- kind: PersistentVolume
  spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], storageClassName: $NAME-volume, csi: {driver: disk.example.com, volumeHandle: a}}
- {kind: PersistentVolumeClaim, spec: {storageClassName: $NAME-claim, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
- {kind: StorageClass, provisioner: disk.example.com, parameters: {type: ssd}}
- {kind: VolumeAttributesClass, driverName: disk.example.com, parameters: {type: ssd}}
- {kind: CSIDriver, spec: {attachRequired: false}}
- {kind: CSINode, spec: {drivers: [{name: disk.example.com, nodeID: a}]}}
- {kind: CSIStorageCapacity, storageClassName: $NAME, capacity: 1Gi}
- {kind: DeviceClass, spec: {selectors: [{cel: {expression: "false"}}]}}
- {kind: ResourceClaim, spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu.example.com}}]}}}
- {kind: ResourceClaimTemplate, spec: {spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu.example.com}}]}}}}
- kind: ResourceSlice
  spec:
    driver: gpu.example.com
    nodeName: $NAME
    pool: {name: $NAME, resourceSliceCount: 1}
    devices: [{name: gpu-0, attributes: {model: {string: a}}, capacity: {memory: {value: 40Gi}}}]
- kind: FlowSchema
  spec:
    priorityLevelConfiguration: {name: global-default}
    rules: [{subjects: [{kind: User, user: {name: $NAME}}], resourceRules: [{verbs: [get], apiGroups: [""], resources: [nodes], clusterScope: true}]}]
- {kind: PriorityLevelConfiguration, spec: {type: Limited, limited: {nominalConcurrencyShares: 1, limitResponse: {type: Queue, queuing: {}}}}}
- {kind: Role, rules: [{apiGroups: [""], resources: [pods, pods/log], resourceNames: [web], verbs: [get, list]}]}
- {kind: ClusterRole, rules: [{nonResourceURLs: [/version], verbs: [get]}]}
- {kind: RoleBinding, roleRef: {kind: Role, name: $NAME-none}, subjects: [{kind: ServiceAccount, name: default}, {kind: User, name: $NAME}]}
- {kind: ClusterRoleBinding, roleRef: {kind: ClusterRole, name: $NAME-none}, subjects: [{kind: Group, name: $NAME}]}
- kind: CertificateSigningRequest
  spec:
    request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIWk1JR0JBZ0VBTUI4eERUQUxCZ05WQkFvTUJHUmxkbk14RGpBTUJnTlZCQU1NQldGc2FXTmxNRmt3RXdZSApLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFUkUvc2xJcVVlbTM0a2d3K2RUSHN5bU9LTk83N1RvQ2ZQeElxCnNjV0xvNXFYQ25ySjJEYXpEWGVmT3QwZnlJcjRXZTBWcHV4dStEYkxZVW9Eb0ozWnNhQUFNQW9HQ0NxR1NNNDkKQkFNQ0EwY0FNRVFDSUNvN3ZBeDBtMmFHK3RlbkF0bkU3eUw5R29IQ1RPOVpReDdLdmgxTmlnYWlBaUI5cDJvSgphN3hNNlJGM3VxT1ptdEcvdFA4UmlWT0JFUlA5WVN1NGlRdVZ3UT09Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=
    signerName: example.com/none
    expirationSeconds: 3600
    usages: [client auth]
- kind: ClusterTrustBundle
  spec:
    trustBundle: "-----BEGIN CERTIFICATE-----\nMIIBeDCCAR2gAwIBAgIUGs+QPeshWgbBmIwaxeejORygNFYwCgYIKoZIzj0EAwIw\nETEPMA0GA1UEAwwGc2FtcGxlMB4XDTI3MDEwNDE2MTYxM1oXDTM3MDEwMTE2MTYx\nM1owETEPMA0GA1UEAwwGc2FtcGxlMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE\nRjHQw/zQVud75/zx0jwA2FqWl6LDbDwpQ6GdUG1Nd49mi/UZR2SteALAotcvrRcD\no6SELAN8rq4mTk9YSDqtK6NTMFEwHQYDVR0OBBYEFMIFupoQbo9I/G+Eo+MhdXBb\nOly9MB8GA1UdIwQYMBaAFMIFupoQbo9I/G+Eo+MhdXBbOly9MA8GA1UdEwEB/wQF\nMAMBAf8wCgYIKoZIzj0EAwIDSQAwRgIhANIMGTBBEuu/5T7kO3kd9R6OKN2DbBqZ\nmoqQLDzFMWLNAiEA0SxFrH01MxzWwmQie/oeLbDOvDzEp9Hj/VbHn+M9R8o=\n-----END CERTIFICATE-----\n"
- kind: PodCertificateRequest
  spec:
    signerName: example.com/none
    podName: web
    podUID: a
    serviceAccountName: default
    serviceAccountUID: b
    nodeName: none
    nodeUID: c
    stubPKCS10Request: MIG5MGICAQAwADBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABEYx0MP80Fbne+f88dI8ANhalpeiw2w8KUOhnVBtTXePZov1GUdkrXgCwKLXL60XA6OkhCwDfK6uJk5PWEg6rSugADAKBggqhkjOPQQDAgNHADBEAiBUzI/bRYCArgzAJSvsunDX/qhO7K8cWYajgzlCeqGtkQIgGbR62vF710gNahTk1Z6+PbEfCPmMwS4i6NPhJyp1Igo=
- kind: ValidatingWebhookConfiguration
  webhooks:
  - name: checks.example.com
    clientConfig: {service: {name: checks, namespace: $NAME}}
    rules: [{operations: [CREATE], apiGroups: [example.com], apiVersions: [v1], resources: [$NAME]}]
    sideEffects: None
    admissionReviewVersions: [v1]
- kind: MutatingWebhookConfiguration
  webhooks:
  - name: changes.example.com
    clientConfig: {service: {name: changes, namespace: $NAME, path: /change}}
    rules: [{operations: [CREATE], apiGroups: [example.com], apiVersions: [v1], resources: [$NAME], scope: Namespaced}]
    sideEffects: NoneOnDryRun
    admissionReviewVersions: [v1]
- kind: ValidatingAdmissionPolicy
  spec:
    matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [example.com], apiVersions: [v1], resources: [$NAME]}]}
    validations: [{expression: "true"}]
- {kind: ValidatingAdmissionPolicyBinding, spec: {policyName: $NAME-none, validationActions: [Audit], matchResources: {}}}
- kind: CustomResourceDefinition
  metadata: {name: widgets.$NAME.example.com}
  spec:
    group: $NAME.example.com
    scope: Namespaced
    names: {plural: widgets, kind: Widget}
    versions:
    - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {size: {type: integer, minimum: 0, default: 0}}}}}
