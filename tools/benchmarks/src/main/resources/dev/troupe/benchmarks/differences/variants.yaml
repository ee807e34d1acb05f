# Objects that are only sent as dry runs: for their defaults, tables, warnings and errors. The format is that of objects.yaml.

# Kinds whose objects would disturb a cluster, or that older clusters lack.
- {kind: Node, metadata: {name: plain, labels: {node-role.kubernetes.io/a: ""}}, spec: {podCIDR: 192.0.2.0/24, unschedulable: true}, status: {capacity: {cpu: 0.0001}}}
- {kind: Node, metadata: {name: old-labels, labels: {beta.kubernetes.io/arch: amd64, node-role.kubernetes.io/master: ""}}, spec: {externalID: a}}
- {kind: APIService, metadata: {name: v1.none.example.com}, spec: {group: none.example.com, version: v1, service: {namespace: a, name: a}, groupPriorityMinimum: 1, versionPriority: 1}}
- {kind: ServiceCIDR, metadata: {name: further}, spec: {cidrs: [192.0.2.0/24]}}
- {kind: VolumeAttachment, metadata: {name: plain}, spec: {attacher: disk.example.com, nodeName: a, source: {persistentVolumeName: a}}}
- kind: MutatingAdmissionPolicy
  metadata: {name: plain}
  spec:
    matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]}
    mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[]"}}]
    reinvocationPolicy: Never
- {kind: MutatingAdmissionPolicyBinding, metadata: {name: plain}, spec: {policyName: a}}

# Pods.
- kind: Pod
  metadata: {name: images}
  spec:
    containers:
    - {name: c0, image: "a"}
    - {name: c1, image: "a:latest"}
    - {name: c2, image: "Upper"}
    - {name: c3, image: "Upper:latest"}
    - {name: c4, image: "a b"}
    - {name: c5, image: "a:5000/b"}
    - {name: c6, image: "Host.example/b"}
    - {name: c7, image: "a@sha256:0"}
    - {name: c8, image: "a:latest@sha256:0000000000000000000000000000000000000000000000000000000000000000"}
    - {name: c9, image: "a@sha256:0000000000000000000000000000000000000000000000000000000000000000"}
    - {name: c10, image: "a//b"}
    - {name: c11, image: "0000000000000000000000000000000000000000000000000000000000000000"}
    - {name: c12, image: "a:"}
- kind: Pod
  metadata: {name: volume-types}
  spec:
    containers: [{name: a, image: "a:1"}]
    volumes:
    - {name: v0, iscsi: {targetPortal: 192.0.2.1, iqn: "iqn.2001-04.com.example:a", lun: 0}}
    - {name: v1, rbd: {monitors: [a], image: a}}
    - {name: v2, azureDisk: {diskName: a, diskURI: "https://a.example/a"}}
    - {name: v3, scaleIO: {gateway: a, system: a, volumeName: a}}
    - {name: v4, fc: {wwids: [a]}}
    - {name: v5, nfs: {server: a, path: /}}
    - {name: v6, cephfs: {monitors: [a]}}
    - {name: v7, gitRepo: {repository: a}}
    - {name: v8, hostPath: {path: /a}}
    - {name: v9, csi: {driver: a.example}}
    - {name: v10, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 0.0001}}}}}}
- {kind: Pod, metadata: {name: tiny}, spec: {containers: [{name: a, image: "a:1", resources: {limits: {cpu: 0.0001, memory: 1500u}}}]}}
- {kind: Pod, metadata: {name: tiny-pod}, spec: {resources: {limits: {cpu: 0.0001}}, containers: [{name: a, image: "a:1"}]}}
- {kind: Pod, metadata: {name: negative-grace}, spec: {terminationGracePeriodSeconds: -1, containers: [{name: a, image: "a:1"}]}}
- {kind: Pod, metadata: {name: host-network}, spec: {hostNetwork: true, containers: [{name: a, image: a, ports: [{containerPort: 80}]}]}}
- {kind: Pod, metadata: {name: gated}, spec: {schedulingGates: [{name: a}], readinessGates: [{conditionType: a}], containers: [{name: a, image: "a:1"}]}}
- {kind: Pod, metadata: {name: apparmor, annotations: {container.apparmor.security.beta.kubernetes.io/a: unconfined}}, spec: {containers: [{name: a, image: "a:1"}]}}
- {kind: Pod, metadata: {name: apparmor-missing, annotations: {container.apparmor.security.beta.kubernetes.io/b: unconfined}}, spec: {containers: [{name: a, image: "a:1"}]}}
- {kind: Pod, metadata: {name: apparmor-invalid, annotations: {container.apparmor.security.beta.kubernetes.io/a: b}}, spec: {containers: [{name: a, image: "a:1"}]}}
- {kind: Pod, metadata: {name: apparmor-mismatch, annotations: {container.apparmor.security.beta.kubernetes.io/a: unconfined}}, spec: {containers: [{name: a, image: a, securityContext: {appArmorProfile: {type: RuntimeDefault}}}]}}
- {kind: Pod, metadata: {name: apparmor-field}, spec: {securityContext: {appArmorProfile: {type: Unconfined}}, containers: [{name: a, image: "a:1"}]}}
- {kind: Pod, metadata: {name: seccomp, annotations: {seccomp.security.alpha.kubernetes.io/pod: runtime/default}}, spec: {containers: [{name: a, image: "a:1"}]}}
- {kind: Pod, metadata: {name: seccomp-invalid, annotations: {seccomp.security.alpha.kubernetes.io/pod: b}}, spec: {containers: [{name: a, image: "a:1"}]}}
- {kind: Pod, metadata: {name: deletion-cost, annotations: {controller.kubernetes.io/pod-deletion-cost: a}}, spec: {containers: [{name: a, image: "a:1"}]}}
- {kind: Pod, metadata: {name: old-labels}, spec: {nodeSelector: {beta.kubernetes.io/os: linux}, containers: [{name: a, image: "a:1"}]}}
- {kind: Pod, metadata: {name: twice}, spec: {imagePullSecrets: [{name: a}, {name: a}, {}], containers: [{name: a, image: a, env: [{name: A}, {name: A}]}]}}
- {kind: Pod, metadata: {name: same-names}, spec: {containers: [{name: a, image: a}, {name: a, image: a}]}}
- {kind: Pod, metadata: {name: policies}, spec: {restartPolicy: a, dnsPolicy: None, preemptionPolicy: Never, containers: [{name: a, image: "a:1"}]}}
- {kind: Pod, metadata: {name: no-class}, spec: {priorityClassName: none, containers: [{name: a, image: "a:1"}]}}
- {kind: Pod, metadata: {name: no-account}, spec: {serviceAccountName: none, containers: [{name: a, image: "a:1"}]}}
- {kind: Pod, metadata: {name: tolerations}, spec: {tolerations: [{operator: Equal}, {key: a, operator: Exists, value: b, effect: c}], containers: [{name: a, image: "a:1"}]}}
- {kind: Pod, metadata: {name: ports}, spec: {containers: [{name: a, image: "a:1", ports: [{containerPort: 70000, name: Not_a_name}, {containerPort: 1, protocol: a}]}]}}
- {kind: Pod, metadata: {name: mounts}, spec: {containers: [{name: a, image: "a:1", volumeMounts: [{name: none, mountPath: /a, subPath: ../a}]}]}}
- {kind: Pod, metadata: {name: requests}, spec: {containers: [{name: a, image: "a:1", resources: {requests: {cpu: 2, other: 1}, limits: {cpu: 1, memory: -1}}}]}}
- {kind: Pod, metadata: {name: probes}, spec: {containers: [{name: a, image: "a:1", livenessProbe: {successThreshold: 2}, readinessProbe: {exec: {}, tcpSocket: {}}}]}}
- {kind: Pod, metadata: {name: privileges}, spec: {containers: [{name: a, image: "a:1", securityContext: {privileged: true, allowPrivilegeEscalation: false, runAsUser: -1}}]}}
- {kind: Pod, metadata: {name: wrong-type}, spec: {containers: [{name: a, image: "a:1", command: a}]}}
- {kind: Pod, metadata: {name: no-quantity}, spec: {containers: [{name: a, image: "a:1", resources: {limits: {cpu: a}}}]}}

# Workloads.
- {kind: Deployment, metadata: {name: recreate}, spec: {strategy: {type: Recreate}, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: "a:1"}]}}}}
- {kind: Deployment, metadata: {name: no-progress}, spec: {replicas: -1, strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 0}}, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: "a:1"}]}}}}
- {kind: Deployment, metadata: {name: other-selector}, spec: {selector: {matchLabels: {a: c}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: "a:1"}]}}}}
- {kind: Deployment, metadata: {name: with.dots}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: "a:1"}]}}}}
- {kind: StatefulSet, metadata: {name: on-delete}, spec: {updateStrategy: {type: OnDelete}, podManagementPolicy: Parallel, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: "a:1"}]}}}}
- {kind: DaemonSet, metadata: {name: on-delete}, spec: {updateStrategy: {type: OnDelete}, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: "a:1"}]}}}}
- {kind: Job, metadata: {name: plain}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: "a:1"}]}}}}
- {kind: Job, metadata: {name: parallel}, spec: {parallelism: 2, template: {spec: {restartPolicy: Never, containers: [{name: a, image: "a:1"}]}}}}
- {kind: Job, metadata: {name: always}, spec: {completionMode: a, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: "a:1"}]}}}}
- {kind: CronJob, metadata: {name: no-schedule}, spec: {schedule: a, timeZone: a, jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: "a:1"}]}}}}}}
- {kind: HorizontalPodAutoscaler, metadata: {name: first-version}, apiVersion: autoscaling/v1, spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}}}
- kind: HorizontalPodAutoscaler
  metadata: {name: metrics}
  spec:
    maxReplicas: 2
    scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}
    metrics:
    - {type: Pods, pods: {metric: {name: a}, target: {type: AverageValue, averageValue: 1k}}}
    - {type: External, external: {metric: {name: a}, target: {type: Value, value: 1}}}
    - {type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 1Gi}}}
- {kind: PodDisruptionBudget, metadata: {name: both}, spec: {minAvailable: 1, maxUnavailable: 101%}}

# The network.
- {kind: Service, metadata: {name: headless}, spec: {clusterIP: None}}
- {kind: Service, metadata: {name: headless-selector}, spec: {clusterIP: None, selector: {a: b}}}
- {kind: Service, metadata: {name: external}, spec: {type: ExternalName, externalName: a.example}}
- {kind: Service, metadata: {name: node-port}, spec: {type: NodePort, ports: [{port: 80}]}}
- {kind: Service, metadata: {name: balanced}, spec: {type: LoadBalancer, externalTrafficPolicy: Local, externalIPs: [192.0.2.1], ports: [{port: 80}]}}
- {kind: Service, metadata: {name: 1st}, spec: {ports: [{port: 80}]}}
- {kind: Service, metadata: {name: ports}, spec: {ports: [{port: 80}, {port: 80, nodePort: 1}]}}
- {kind: Endpoints, metadata: {name: many}, subsets: [{addresses: [{ip: 10.0.0.1}, {ip: 10.0.0.2}], ports: [{name: a, port: 1}, {name: b, port: 2}]}]}
- {kind: Endpoints, metadata: {name: loopback}, subsets: [{addresses: [{ip: 127.0.0.1}]}]}
- {kind: EndpointSlice, metadata: {name: many}, addressType: IPv4, endpoints: [{addresses: [10.0.0.1, 10.0.0.2, 10.0.0.3, 10.0.0.4]}], ports: [{name: a}]}
- {kind: EndpointSlice, metadata: {name: names}, addressType: FQDN}
- {kind: Ingress, metadata: {name: hosts}, spec: {ingressClassName: a, rules: [{host: a.example}, {host: b.example}, {host: c.example}, {host: d.example}, {}]}}
- {kind: Ingress, metadata: {name: few-hosts}, spec: {ingressClassName: a, rules: [{}, {host: a.example}, {host: b.example}, {host: c.example}]}}
- {kind: Ingress, metadata: {name: paths}, spec: {rules: [{host: 192.0.2.1, http: {paths: [{path: a, pathType: Prefix, backend: {}}]}}]}}
- {kind: NetworkPolicy, metadata: {name: blocks}, spec: {egress: [{to: [{ipBlock: {cidr: 10.0.0.0/8, except: [11.0.0.0/8]}}], ports: [{port: 2, endPort: 1}]}]}}

# Storage.
- {kind: PersistentVolume, metadata: {name: iscsi}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], iscsi: {targetPortal: 192.0.2.1, iqn: "iqn.2001-04.com.example:a"}}}
- {kind: PersistentVolume, metadata: {name: rbd}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], rbd: {monitors: [a], image: a}}}
- {kind: PersistentVolume, metadata: {name: azure}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], azureDisk: {diskName: a, diskURI: "https://a.example/a"}}}
- {kind: PersistentVolume, metadata: {name: scale-io}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], scaleIO: {gateway: a, system: a, volumeName: a}}}
- {kind: PersistentVolume, metadata: {name: recycled}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: Recycle, nfs: {server: a, path: /}}}
- {kind: PersistentVolume, metadata: {name: local}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], local: {path: /a}}}
- {kind: PersistentVolumeClaim, metadata: {name: tiny}, spec: {storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 0.0001}}}}
- {kind: PersistentVolumeClaim, metadata: {name: copy}, spec: {storageClassName: a, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1}}, dataSource: {kind: PersistentVolumeClaim, name: a}}}
- {kind: StorageClass, metadata: {name: old-labels}, provisioner: a, allowedTopologies: [{matchLabelExpressions: [{key: failure-domain.beta.kubernetes.io/zone, values: [a]}]}]}
- {kind: CSIDriver, metadata: {name: tokens}, spec: {tokenRequests: [{}], volumeLifecycleModes: [Ephemeral, Persistent]}}

# Others.
- {kind: ConfigMap, metadata: {name: keys}, data: {a/b: c, d: e}, binaryData: {d: AA==}}
- {kind: ConfigMap, metadata: {name: owners, finalizers: [a], ownerReferences: [{}]}}
- {kind: Secret, metadata: {name: tls}, type: kubernetes.io/tls, stringData: {tls.crt: a, tls.key: b}}
- {kind: Secret, metadata: {name: registry}, type: kubernetes.io/dockerconfigjson}
- {kind: ResourceQuota, metadata: {name: tiny}, spec: {hard: {requests.cpu: 0.0001, limits.memory: 1Gi}}}
- {kind: LimitRange, metadata: {name: tiny}, spec: {limits: [{type: Container, min: {cpu: 0.0001}}]}}
- {kind: RuntimeClass, metadata: {name: tiny}, handler: a, overhead: {podFixed: {cpu: 0.0001}}}
- {kind: PriorityClass, metadata: {name: high}, value: 2000000000}
- {kind: Role, metadata: {name: no-verbs}, rules: [{}]}
- {kind: Lease, metadata: {name: negative}, spec: {leaseDurationSeconds: 0, leaseTransitions: -1}}
- {kind: Namespace, metadata: {name: levels, labels: {pod-security.kubernetes.io/enforce: a}}}
