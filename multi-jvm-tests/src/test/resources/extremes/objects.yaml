# The base objects of ITExtremeObjects that are not among those of the comparison with Kubernetes, or that must have an effect here.
# $NAME is the namespace, and $OBJECT the object's name. One with an apiVersion counts only for that version.
- kind: Pod
  metadata: {labels: {app: pod}}
  spec:
    nodeSelector: &worker {kubernetes.io/hostname: node-4}
    terminationGracePeriodSeconds: 0
    securityContext: {fsGroup: 5}
    tolerations: [{key: a, operator: Exists, effect: NoExecute, tolerationSeconds: 5}]
    topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: pod}}}]
    hostAliases: [{ip: 192.0.2.1, hostnames: [a]}]
    dnsConfig: {options: [{name: ndots, value: "2"}]}
    volumes:
    - {name: cache, emptyDir: {sizeLimit: 1Mi}}
    - {name: about, projected: {sources: [{downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}}]}}
    containers:
    - name: main
      image: &image busybox:1.37
      imagePullPolicy: Never
      command: [sleep, "3600"]
      ports: [{containerPort: 80, name: http}]
      env: [{name: A, value: a}, {name: CPU, valueFrom: {resourceFieldRef: {resource: limits.cpu, divisor: 1m}}}]
      volumeMounts: [{name: cache, mountPath: /cache}, {name: about, mountPath: /about}]
      resources: {requests: {cpu: 1m}, limits: {cpu: 500m, memory: 128Mi}}
      readinessProbe: {httpGet: {port: 80, path: /, httpHeaders: [{name: a, value: a}]}, periodSeconds: 10}
      lifecycle: {preStop: {sleep: {seconds: 0}}}
- kind: Deployment
  spec:
    replicas: 1
    selector: &selector {matchLabels: {app: $OBJECT}}
    strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 1}}
    template: &template
      metadata: {labels: {app: $OBJECT}, annotations: {a: a}}
      spec:
        nodeSelector: *worker
        terminationGracePeriodSeconds: 0
        containers: &containers
        - {name: main, image: *image, imagePullPolicy: Never, command: [sleep, "3600"], env: [{name: A, value: a}], resources: {requests: {cpu: 1m}}}
- {kind: ReplicaSet, spec: {replicas: 1, minReadySeconds: 1, selector: *selector, template: *template}}
- {kind: ReplicationController, spec: {replicas: 1, template: *template}}
- {kind: DaemonSet, spec: {selector: *selector, updateStrategy: {rollingUpdate: {maxUnavailable: 1}}, template: *template}}
- kind: StatefulSet
  spec:
    replicas: 1
    ordinals: {start: 1}
    updateStrategy: {rollingUpdate: {partition: 0}}
    selector: *selector
    template: *template
    volumeClaimTemplates: [{metadata: {name: data}, spec: &claim {accessModes: [ReadWriteOnce], resources: {requests: {storage: 16Mi}}}}]
- kind: Job
  spec: &job
    completions: 1
    parallelism: 1
    completionMode: Indexed
    activeDeadlineSeconds: 3600
    template: {spec: {restartPolicy: Never, nodeSelector: *worker, terminationGracePeriodSeconds: 0, containers: *containers}}
- {kind: CronJob, spec: {schedule: "* * * * *", timeZone: Europe/Berlin, startingDeadlineSeconds: 60, jobTemplate: {spec: *job}}}
- {kind: HorizontalPodAutoscaler, apiVersion: autoscaling/v1, spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: none}}}
- {kind: PodDisruptionBudget, spec: {minAvailable: 1, selector: {matchExpressions: [{key: app, operator: NotIn, values: [a]}]}}}
- {kind: PersistentVolumeClaim, spec: *claim}
- {kind: LimitRange, spec: {limits: [{type: Container, defaultRequest: {cpu: 1m}, max: {memory: 1Gi}}]}}
- {kind: ResourceQuota, spec: {hard: {requests.storage: 1Ti, count/configmaps: "100"}}}
- {kind: RoleBinding, roleRef: {kind: ClusterRole, name: view}, subjects: [{kind: ServiceAccount, name: default}, {kind: User, name: a}]}
- kind: Service
  metadata: {name: web}
  spec:
    selector: {app: pod}
    publishNotReadyAddresses: true
    ports: [{name: http, port: 80, targetPort: 80}]
    sessionAffinity: ClientIP
    sessionAffinityConfig: {clientIP: {timeoutSeconds: 60}}
- {kind: Endpoints, subsets: [{addresses: [{ip: 192.0.2.1, hostname: a}], ports: [{name: http, port: 80}]}]}
- kind: EndpointSlice
  metadata: {labels: {kubernetes.io/service-name: web}}
  addressType: IPv4
  endpoints: [{addresses: [192.0.2.1], hostname: a}]
  ports: [{name: http, port: 80}]
- kind: NetworkPolicy
  spec:
    podSelector: {}
    ingress: [{from: [{podSelector: {matchLabels: {a: b}}}, {ipBlock: {cidr: 192.0.2.0/24}}], ports: [{port: 80, endPort: 90}]}]
- kind: Ingress
  spec:
    tls: [{hosts: [a.invalid], secretName: a}]
    rules: [{host: a.invalid, http: {paths: [{path: /a, pathType: ImplementationSpecific, backend: {service: {name: web, port: {name: http}}}}]}}]
- kind: Event
  apiVersion: events.k8s.io/v1
  regarding: {kind: Pod, name: a, namespace: $NAME}
  eventTime: "2026-01-01T00:00:00.000000Z"
  action: Start
  reason: Started
  type: Warning
  reportingController: a.invalid/a
  reportingInstance: a
- {kind: Node, spec: {unschedulable: true, taints: [{key: a, effect: NoSchedule}]}}
- {kind: ServiceCIDR, spec: {cidrs: [203.0.113.0/24]}}
- {kind: IPAddressPool, spec: {addresses: [198.51.100.0/28], autoAssign: false}}
- {kind: BGPPeer, spec: {address: 192.0.2.1, peerASN: 64512, localASN: 64513, nodeSelector: {matchLabels: {no-node-has: this}}}}
- {kind: APIService, metadata: {name: v1.$NAME.invalid}, spec: {group: $NAME.invalid, version: v1, groupPriorityMinimum: 100, versionPriority: 1}}
- {kind: VolumeCopy, spec: {purpose: Standby, form: FileSystem, nodeName: b, volumeName: a, intervalSeconds: 10, source: {nodeName: a, volumeName: a}}}
- {kind: VolumeOperation, spec: {type: Move, claimName: a}}
- kind: RegistryImage
  metadata: {name: app-1-f32587e6607e}
  spec:
    repository: app
    tag: "1"
    digest: sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a
    mediaType: application/vnd.oci.image.manifest.v1+json
    pushTime: "2026-01-01T00:00:00Z"
- {kind: VolumeSnapshot, spec: {source: {persistentVolumeClaimName: a}}}
- {kind: VolumeSnapshotClass, driver: a.invalid, deletionPolicy: Retain, parameters: {a: a}}
- {kind: VolumeSnapshotContent, spec: {driver: a.invalid, deletionPolicy: Retain, source: {snapshotHandle: a}, volumeSnapshotRef: {name: a, namespace: $NAME}}}
- {kind: VolumeAttachment, spec: {attacher: a.invalid, nodeName: none, source: {persistentVolumeName: none}}}
- kind: MutatingAdmissionPolicy
  spec:
    matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [a.invalid], apiVersions: [v1], resources: [none]}]}
    mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{}"}}]
    reinvocationPolicy: Never
- {kind: MutatingAdmissionPolicyBinding, spec: {policyName: none}}
- {kind: GatewayClass, spec: {controllerName: a.invalid/a}}
- {kind: Gateway, metadata: {name: web}, spec: {gatewayClassName: troupe, listeners: [{name: http, port: 8080, protocol: HTTP, hostname: a.invalid}]}}
- kind: HTTPRoute
  spec:
    parentRefs: [{name: web}]
    hostnames: [a.invalid]
    rules:
    - matches: [{path: {type: RegularExpression, value: /a}, headers: [{name: a, value: a}]}]
      filters: [{type: RequestHeaderModifier, requestHeaderModifier: {set: [{name: a, value: a}]}}]
      timeouts: {request: 1s}
      backendRefs: [{name: web, port: 80, weight: 1}]
- {kind: FreeForm, spec: {a: 1}}
- kind: Structure
  spec:
    replicas: 1
    size: 1
    ratio: 0.5
    weight: 1
    since: "2026-01-01T00:00:00Z"
    title: a
    tags: [a]
    steps: [1]
    settings: {a: a}
    parts: [{name: a}]

# What is not stored.
- {kind: Scale, spec: {replicas: 1}}
- {kind: Eviction, deleteOptions: {gracePeriodSeconds: 1}}
- {kind: Binding, metadata: {name: unbound}, target: {kind: Node, name: none}}
- {kind: TokenRequest, spec: {audiences: [a], expirationSeconds: 600}}
- {kind: TokenReview, spec: {token: a, audiences: [a]}}
- {kind: SelfSubjectReview}
- {kind: SelfSubjectRulesReview, spec: {namespace: $NAME}}
- {kind: SelfSubjectAccessReview, spec: {resourceAttributes: &attributes {namespace: $NAME, verb: get, resource: pods, name: a}}}
- {kind: SubjectAccessReview, spec: {user: a, groups: [a], resourceAttributes: *attributes}}
- {kind: LocalSubjectAccessReview, spec: {user: a, resourceAttributes: *attributes}}
