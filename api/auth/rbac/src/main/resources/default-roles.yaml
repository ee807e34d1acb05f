# The default ClusterRoles and bindings of every cluster, by their names in Kubernetes.
# A rule is "VERBS GROUPS RESOURCES [NAMES]", with "core" for the core group, or "VERBS PATHS".
# "read" means get, list and watch; "write" means create, update, patch, delete and deletecollection.
namespaced:
  # Lets aggregated API servers read whom they may trust.
  kube-system/extension-apiserver-authentication-reader:
    binding: "system::extension-apiserver-authentication-reader"
    rules: [read core configmaps extension-apiserver-authentication]
    users: [system:kube-controller-manager, system:kube-scheduler]
  # Lets every user fetch the certificate of the CA for Ingresses.
  kube-public/troupe:ingress-ca-reader:
    rules: [get core configmaps troupe-ingress-ca]
    groups: [system:authenticated]
  # For Kubernetes' own components, as those below.
  kube-public/system:controller:bootstrap-signer:
    rules:
      - read core configmaps
      - update core configmaps cluster-info
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/bootstrap-signer]
  kube-system/system:controller:bootstrap-signer:
    rules: [read core secrets]
    accounts: [kube-system/bootstrap-signer]
  kube-system/system:controller:token-cleaner:
    rules:
      - read,delete core secrets
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/token-cleaner]
  kube-system/system:controller:cloud-provider:
    rules: ["read,create core configmaps"]
    accounts: [kube-system/cloud-provider]
  "kube-system/system::leader-locking-kube-controller-manager":
    rules: ["read,create,update coordination.k8s.io leases,leasecandidates"]
    users: [system:kube-controller-manager]
    accounts: [kube-system/kube-controller-manager, kube-system/leader-election-controller]
  "kube-system/system::leader-locking-kube-scheduler":
    rules: ["read,create,update coordination.k8s.io leases,leasecandidates"]
    users: [system:kube-scheduler]
    accounts: [kube-system/kube-scheduler]

roles:
  cluster-admin:
    rules: ["* * *", "* *"]
    groups: [system:masters]

  # For users, in one namespace or in all. Roles with the label …/aggregate-to-NAME add to them.
  admin: {aggregates: admin}
  edit: {aggregates: edit, addsTo: admin}
  view: {aggregates: view, addsTo: edit}
  system:aggregate-to-admin:
    addsTo: admin
    rules:
      - read,write rbac.authorization.k8s.io roles,rolebindings
      - create authorization.k8s.io localsubjectaccessreviews
  system:aggregate-to-edit:
    addsTo: edit
    rules:
      - write core pods,services,configmaps,secrets,serviceaccounts,persistentvolumeclaims
      - write core replicationcontrollers,replicationcontrollers/scale
      - write core,events.k8s.io events
      - read,write core pods/exec,pods/attach,pods/portforward,pods/proxy,services/proxy
      - read core secrets
      - create core pods/eviction,serviceaccounts/token
      - impersonate core serviceaccounts
      - write apps deployments,replicasets,statefulsets,daemonsets
      - write apps deployments/scale,replicasets/scale,statefulsets/scale,deployments/rollback
      - write batch jobs,cronjobs
      - write autoscaling horizontalpodautoscalers
      - write policy poddisruptionbudgets
      - write networking.k8s.io ingresses,networkpolicies
      - read,write coordination.k8s.io leases
      - write resource.k8s.io resourceclaims,resourceclaimtemplates
      - write extensions deployments,replicasets,daemonsets,ingresses,networkpolicies
      - write extensions deployments/scale,replicasets/scale,replicationcontrollers/scale,deployments/rollback
  system:aggregate-to-view:
    addsTo: view
    rules:
      - read core pods,pods/log,pods/status,services,services/status,endpoints,configmaps,serviceaccounts
      - read core persistentvolumeclaims,persistentvolumeclaims/status
      - read core replicationcontrollers,replicationcontrollers/scale,replicationcontrollers/status
      - read core namespaces,namespaces/status,resourcequotas,resourcequotas/status,limitranges,bindings
      - read core,events.k8s.io events
      - read discovery.k8s.io endpointslices
      - read apps deployments,deployments/scale,deployments/status,replicasets,replicasets/scale,replicasets/status
      - read apps statefulsets,statefulsets/scale,statefulsets/status,daemonsets,daemonsets/status,controllerrevisions
      - read batch jobs,jobs/status,cronjobs,cronjobs/status
      - read autoscaling horizontalpodautoscalers,horizontalpodautoscalers/status
      - read policy poddisruptionbudgets,poddisruptionbudgets/status
      - read networking.k8s.io ingresses,ingresses/status,networkpolicies
      - read resource.k8s.io resourceclaims,resourceclaims/status,resourceclaimtemplates
      - read extensions deployments,deployments/scale,deployments/status,daemonsets,daemonsets/status
      - read extensions replicasets,replicasets/scale,replicasets/status,replicationcontrollers/scale
      - read extensions ingresses,ingresses/status,networkpolicies
  system:troupe:edit-volumes:
    addsTo: edit
    rules:
      - write snapshot.storage.k8s.io volumesnapshots
      - create,delete troupe.dev volumeoperations
  system:troupe:view-volumes:
    addsTo: view
    rules:
      - read snapshot.storage.k8s.io volumesnapshots
      - read troupe.dev volumeoperations

  # Push and pull in the cluster's registry.
  system:troupe:edit-images:
    addsTo: edit
    rules: [write troupe.dev registryimages]
  system:troupe:view-images:
    addsTo: view
    rules: [read troupe.dev registryimages]

  # As metrics-server's.
  system:aggregated-metrics-reader:
    addsTo: view
    rules: ["read metrics.k8s.io pods,nodes"]

  # Requests that all users may send.
  system:basic-user:
    rules:
      - create authorization.k8s.io selfsubjectaccessreviews,selfsubjectrulesreviews
      - create authentication.k8s.io selfsubjectreviews
    groups: [system:authenticated]
  system:discovery:
    rules:
      - get /api,/api/*,/apis,/apis/*,/openapi,/openapi/*,/version,/version/,/healthz,/livez,/readyz
    groups: [system:authenticated]
  system:public-info-viewer:
    rules: ["get /healthz,/livez,/readyz,/version,/version/"]
    groups: [system:authenticated, system:unauthenticated]
  system:cluster-trust-bundle-discovery:
    rules: [read certificates.k8s.io clustertrustbundles]
    groups: [system:serviceaccounts]
  system:service-account-issuer-discovery:
    rules:
      - get /.well-known/openid-configuration,/.well-known/openid-configuration/,/openid/v1/jwks,/openid/v1/jwks/
    groups: [system:serviceaccounts]

  # For add-ons and external programs.
  system:auth-delegator:
    rules: [create authentication.k8s.io tokenreviews, create authorization.k8s.io subjectaccessreviews]
  system:monitoring:
    rules:
      - get /metrics,/metrics/slis,/healthz,/healthz/*,/livez,/livez/*,/readyz,/readyz/*,/flagz,/statusz
      - get core nodes/metrics
    groups: [system:monitoring]
  system:heapster:
    rules: ["read core events,namespaces,nodes,pods", read extensions deployments]
  system:kube-aggregator:
    rules: ["read core endpoints,services"]
  system:kube-dns:
    rules: ["list,watch core endpoints,services"]
    accounts: [kube-system/kube-dns]
  system:kubelet-api-admin:
    rules:
      - read,proxy core nodes
      - "* core nodes/proxy,nodes/log,nodes/metrics,nodes/stats,nodes/configz,nodes/healthz,nodes/pods"
  system:node-problem-detector:
    rules: [get core nodes, patch core nodes/status, "create,patch,update core,events.k8s.io events"]
  system:persistent-volume-provisioner:
    rules:
      - read,create,delete core persistentvolumes
      - read,update core persistentvolumeclaims
      - read storage.k8s.io storageclasses
      - watch core events
      - create,patch,update core,events.k8s.io events

  # Certificate requests.
  system:certificates.k8s.io:certificatesigningrequests:nodeclient:
    rules: [create certificates.k8s.io certificatesigningrequests/nodeclient]
  system:certificates.k8s.io:certificatesigningrequests:selfnodeclient:
    rules: [create certificates.k8s.io certificatesigningrequests/selfnodeclient]
  system:certificates.k8s.io:kube-apiserver-client-approver:
    rules: [approve certificates.k8s.io signers kubernetes.io/kube-apiserver-client]
  system:certificates.k8s.io:kube-apiserver-client-kubelet-approver:
    rules: [approve certificates.k8s.io signers kubernetes.io/kube-apiserver-client-kubelet]
  system:certificates.k8s.io:kubelet-serving-approver:
    rules: [approve certificates.k8s.io signers kubernetes.io/kubelet-serving]
  system:certificates.k8s.io:legacy-unknown-approver:
    rules: [approve certificates.k8s.io signers kubernetes.io/legacy-unknown]
  system:node-bootstrapper:
    rules: ["read,create certificates.k8s.io certificatesigningrequests"]

  # Kubernetes' own components. They are not separate programs in Troupe, but users run replacements under these names.
  system:node:
    rules:
      - read,create,update,patch core nodes
      - update,patch core nodes/status,pods/status
      - read,create,delete core pods
      - create core pods/eviction,serviceaccounts/token
      - read core services,configmaps,secrets
      - get core persistentvolumes,persistentvolumeclaims,endpoints,serviceaccounts
      - get,update,patch core persistentvolumeclaims/status
      - create,patch,update core,events.k8s.io events
      - create authentication.k8s.io tokenreviews
      - create authorization.k8s.io subjectaccessreviews,localsubjectaccessreviews
      - read,create certificates.k8s.io certificatesigningrequests,podcertificaterequests
      - read certificates.k8s.io clustertrustbundles
      - get,create,update,patch,delete coordination.k8s.io leases
      - get,create,update,patch,delete storage.k8s.io csinodes
      - get storage.k8s.io volumeattachments
      - read storage.k8s.io csidrivers
      - read node.k8s.io runtimeclasses
      - get resource.k8s.io resourceclaims
      - write resource.k8s.io resourceslices
      - get troupe.dev volumecopies
      - patch troupe.dev volumecopies/status
  system:node-proxier:
    rules:
      - list,watch core services,endpoints
      - read core nodes
      - list,watch discovery.k8s.io endpointslices
      - list,watch networking.k8s.io servicecidrs
      - create,patch,update core,events.k8s.io events
    users: [system:kube-proxy]
  system:kube-scheduler:
    rules:
      - read core nodes,namespaces,services,replicationcontrollers,persistentvolumes,persistentvolumeclaims
      - read,delete core pods
      - update,patch core pods/status
      - update core pods/finalizers
      - create core bindings,pods/binding
      - read apps replicasets,statefulsets
      - read extensions replicasets
      - read policy poddisruptionbudgets
      - read storage.k8s.io csinodes,csidrivers,csistoragecapacities,volumeattachments
      - read resource.k8s.io deviceclasses,devicetaintrules,resourceslices
      - read,create,update,patch,delete resource.k8s.io resourceclaims
      - read,update,patch resource.k8s.io resourceclaims/status
      - update,patch resource.k8s.io resourceclaims/binding
      - create coordination.k8s.io leases
      - read,update coordination.k8s.io leases kube-scheduler
      - read,write coordination.k8s.io leasecandidates
      - create,patch,update core,events.k8s.io events
      - create authentication.k8s.io tokenreviews
      - create authorization.k8s.io subjectaccessreviews
    users: [system:kube-scheduler]
  system:volume-scheduler:
    rules:
      - read,update,patch core persistentvolumes,persistentvolumeclaims
      - read storage.k8s.io storageclasses
    users: [system:kube-scheduler]
  system:kube-controller-manager:
    rules:
      - list,watch * *
      - get core namespaces,configmaps,secrets,serviceaccounts
      - create,update core secrets,serviceaccounts
      - delete core secrets
      - create core serviceaccounts/token
      - create coordination.k8s.io leases
      - get,update coordination.k8s.io leases kube-controller-manager
      - create,patch,update core,events.k8s.io events
      - create authentication.k8s.io tokenreviews
      - create authorization.k8s.io subjectaccessreviews
    users: [system:kube-controller-manager]

  # Controllers, which write under these service accounts.
  system:controller:deployment-controller:
    rules:
      - read,update,patch apps deployments
      - update,patch apps deployments/status
      - update apps deployments/finalizers
      - read,create,update,patch,delete apps replicasets
      - read,update core pods
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/deployment-controller]
  system:controller:replicaset-controller:
    rules:
      - read,update apps replicasets
      - update,patch apps replicasets/status
      - update apps replicasets/finalizers
      - list,watch,create,patch,delete core pods
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/replicaset-controller]
  system:controller:replication-controller:
    rules:
      - read,update core replicationcontrollers
      - update,patch core replicationcontrollers/status
      - update core replicationcontrollers/finalizers
      - list,watch,create,patch,delete core pods
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/replication-controller]
  system:controller:daemon-set-controller:
    rules:
      - read apps daemonsets
      - update,patch apps daemonsets/status
      - update apps daemonsets/finalizers
      - list,watch core nodes
      - list,watch,create,patch,delete core pods
      - create core pods/binding
      - read,create,update,patch,delete apps controllerrevisions
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/daemon-set-controller]
  system:controller:statefulset-controller:
    rules:
      - read apps statefulsets
      - update,patch apps statefulsets/status
      - update apps statefulsets/finalizers
      - read,create,update,patch,delete core pods
      - read,create,update,patch,delete apps controllerrevisions
      - read,create,update,patch,delete core persistentvolumeclaims
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/statefulset-controller]
  system:controller:storage-version-migrator-controller:
    rules:
      - "list,patch * *"
      - get apiextensions.k8s.io customresourcedefinitions
      - update storagemigration.k8s.io storageversionmigrations/status
    accounts: [kube-system/storage-version-migrator-controller]
  system:controller:persistent-volume-binder:
    rules:
      - read,create,update,patch,delete core persistentvolumes
      - update,patch core persistentvolumes/status
      - read,update,patch core persistentvolumeclaims
      - update,patch core persistentvolumeclaims/status
      - read,create,delete core pods
      - read core nodes
      - read storage.k8s.io storageclasses
      - create,patch,update core,events.k8s.io events
      - read,create troupe.dev volumecopies
      - read snapshot.storage.k8s.io volumesnapshots,volumesnapshotcontents
    accounts: [kube-system/persistent-volume-binder]
  system:controller:snapshot-api-controller:
    rules:
      - read,create apiextensions.k8s.io customresourcedefinitions
      - read,create snapshot.storage.k8s.io volumesnapshotclasses
    accounts: [kube-system/snapshot-api-controller]
  system:controller:volume-snapshot-controller:
    rules:
      - read core nodes,persistentvolumes
      - read,patch core persistentvolumeclaims
      - read storage.k8s.io storageclasses
      - read snapshot.storage.k8s.io volumesnapshotclasses
      - read,patch snapshot.storage.k8s.io volumesnapshots,volumesnapshots/status,volumesnapshotcontents/status
      - read,create,patch,delete snapshot.storage.k8s.io volumesnapshotcontents
      - read,create,patch,delete troupe.dev volumecopies
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/volume-snapshot-controller]
  system:controller:snapshot-schedule-controller:
    rules:
      - read core nodes,pods,persistentvolumeclaims
      - read,patch core persistentvolumes
      - read storage.k8s.io storageclasses
      - read apiextensions.k8s.io customresourcedefinitions
      - read snapshot.storage.k8s.io volumesnapshotcontents
      - read,create,delete snapshot.storage.k8s.io volumesnapshots
      - read troupe.dev volumecopies,volumeoperations
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/snapshot-schedule-controller]
  system:controller:attachdetach-controller:
    rules:
      - read core nodes,pods,persistentvolumes,persistentvolumeclaims
      - patch,update core nodes/status
      - read,create,delete storage.k8s.io volumeattachments
      - read storage.k8s.io csidrivers,csinodes
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/attachdetach-controller]
  system:controller:ephemeral-volume-controller:
    rules:
      - read core pods
      - update core pods/finalizers
      - read,create core persistentvolumeclaims
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/ephemeral-volume-controller]
  system:controller:volume-backup-controller:
    rules:
      - read core nodes,pods,persistentvolumeclaims
      - read,patch core persistentvolumes
      - read storage.k8s.io storageclasses
      - read,create,patch,delete troupe.dev volumecopies
      - patch troupe.dev volumecopies/status
      - read,create troupe.dev volumeoperations
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/volume-backup-controller]
  system:controller:volume-operation-controller:
    rules:
      - read,create,patch,delete troupe.dev volumeoperations,volumecopies
      - patch troupe.dev volumeoperations/status
      - read,patch core persistentvolumes,persistentvolumeclaims
      - read,patch,delete core pods
      - read core nodes,namespaces
      - read storage.k8s.io storageclasses
      - read,create snapshot.storage.k8s.io volumesnapshots
      - read snapshot.storage.k8s.io volumesnapshotcontents
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/volume-operation-controller]
  system:controller:pv-protection-controller:
    rules:
      - read,update,patch core persistentvolumes
      - read,patch core nodes
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/pv-protection-controller]
  system:controller:pvc-protection-controller:
    rules:
      - read,update,patch core persistentvolumeclaims
      - update,patch core persistentvolumeclaims/status
      - read core pods
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/pvc-protection-controller]
  system:controller:volumeattributesclass-protection-controller:
    rules:
      - read core persistentvolumeclaims,persistentvolumes
      - read,update,patch storage.k8s.io volumeattributesclasses
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/volumeattributesclass-protection-controller]
  system:controller:resource-claim-controller:
    rules:
      - read,delete core pods
      - update core pods/finalizers
      - read,create,delete resource.k8s.io resourceclaims
      - update,patch resource.k8s.io resourceclaims,resourceclaims/status
      - update,patch core pods/status
      - create,patch,update core,events.k8s.io events
      - update,patch resource.k8s.io resourceclaims/binding
    accounts: [kube-system/resource-claim-controller]
  system:controller:device-taint-eviction-controller:
    rules:
      - read,delete core pods
      - update,patch core pods/status
      - read resource.k8s.io resourceclaims
      - read resource.k8s.io resourceslices
      - read resource.k8s.io deviceclasses
      - read resource.k8s.io devicetaintrules
      - update,patch resource.k8s.io devicetaintrules/status
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/device-taint-eviction-controller]
  system:controller:job-controller:
    rules:
      - read,update,patch,delete batch jobs
      - update,patch batch jobs/status
      - update batch jobs/finalizers
      - list,watch,create,update,patch,delete core pods
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/job-controller]
  system:controller:cronjob-controller:
    rules:
      - read,update batch cronjobs
      - update,patch batch cronjobs/status
      - update batch cronjobs/finalizers
      - read,create,update,patch,delete batch jobs
      - list,delete core pods
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/cronjob-controller]
  system:controller:disruption-controller:
    rules:
      - read apps deployments,replicasets,statefulsets
      - read core replicationcontrollers
      - read policy poddisruptionbudgets
      - update,patch policy poddisruptionbudgets/status
      - list,watch core pods
      - update,patch core pods/status
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/disruption-controller]
  system:controller:horizontal-pod-autoscaler:
    rules:
      - read autoscaling horizontalpodautoscalers
      - update autoscaling horizontalpodautoscalers/status
      - "get,update * */scale"
      - list,watch core pods
      - list,watch metrics.k8s.io pods
      - "read custom.metrics.k8s.io,external.metrics.k8s.io *"
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/horizontal-pod-autoscaler]
  system:controller:resourcequota-controller:
    rules:
      - "list,watch * *"
      - update,patch core resourcequotas/status
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/resourcequota-controller]
  system:controller:namespace-controller:
    rules:
      - read,delete core namespaces
      - update,patch core namespaces/finalize,namespaces/status
      - "read,delete,deletecollection * *"
    accounts: [kube-system/namespace-controller]
  system:controller:service-account-controller:
    rules:
      - create core serviceaccounts
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/service-account-controller]
  system:controller:generic-garbage-collector:
    rules:
      - "read,update,patch,delete * *"
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/generic-garbage-collector]
  system:controller:clusterrole-aggregation-controller:
    rules:
      - read,update,patch,escalate rbac.authorization.k8s.io clusterroles
    accounts: [kube-system/clusterrole-aggregation-controller]
  system:controller:validatingadmissionpolicy-status-controller:
    rules:
      - read admissionregistration.k8s.io validatingadmissionpolicies
      - get,patch,update admissionregistration.k8s.io validatingadmissionpolicies/status
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/validatingadmissionpolicy-status-controller]
  system:controller:keep-times-recorder:
    rules:
      - patch core namespaces kube-system
    accounts: [kube-system/keep-times-recorder]
  system:controller:root-ca-cert-publisher:
    rules:
      - create,update core configmaps
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/root-ca-cert-publisher]
  system:controller:certificate-controller:
    rules:
      - read,delete certificates.k8s.io certificatesigningrequests
      - update,patch certificates.k8s.io certificatesigningrequests/status,certificatesigningrequests/approval
      - approve certificates.k8s.io signers kubernetes.io/kube-apiserver-client-kubelet
      - sign certificates.k8s.io signers kubernetes.io/legacy-unknown,kubernetes.io/kube-apiserver-client,kubernetes.io/kube-apiserver-client-kubelet,kubernetes.io/kubelet-serving
      - create authorization.k8s.io subjectaccessreviews
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/certificate-controller]
  system:controller:kube-apiserver-serving-clustertrustbundle-publisher:
    rules:
      - attest certificates.k8s.io signers kubernetes.io/kube-apiserver-serving
      - create,update,delete,list,watch certificates.k8s.io clustertrustbundles
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/kube-apiserver-serving-clustertrustbundle-publisher]
  system:controller:podcertificaterequestcleaner:
    rules: ["read,delete certificates.k8s.io podcertificaterequests"]
    accounts: [kube-system/podcertificaterequestcleaner]
  system:controller:endpoint-controller:
    rules:
      - read core services,pods
      - read,create,update,delete core endpoints
      - create core endpoints/restricted
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/endpoint-controller]
  system:controller:endpointslice-controller:
    rules:
      - read core services,pods,nodes
      - update core services/finalizers
      - read,create,update,delete discovery.k8s.io endpointslices
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/endpointslice-controller]
  system:controller:service-controller:
    rules:
      - read core services
      - update,patch core services/status
      - list,watch core nodes
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/service-controller]
  system:controller:node-controller:
    rules:
      - read,update,patch,delete core nodes
      - update,patch core nodes/status,pods/status
      - read,delete core pods
      - read,create coordination.k8s.io leases
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/node-controller]
  system:controller:pod-garbage-collector:
    rules:
      - list,watch,delete core pods
      - read core nodes
      - patch core pods/status
    accounts: [kube-system/pod-garbage-collector]

  # Controllers without a role of their own in Kubernetes.
  system:controller:taint-eviction-controller:
    rules:
      - read core nodes
      - read,delete core pods
      - update,patch core pods/status
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/taint-eviction-controller]
  system:controller:rebalancer:
    rules:
      - create core pods/eviction
    accounts: [kube-system/rebalancer]
  system:controller:tokens-controller:
    rules:
      - read core serviceaccounts
      - read,update,patch,delete core secrets
    accounts: [kube-system/tokens-controller]
  system:controller:service-account-key-controller:
    rules:
      - create core secrets,configmaps
      - read,patch core secrets troupe-service-account-keys
      - read,patch core configmaps troupe-service-account-key-ids
    accounts: [kube-system/service-account-key-controller]
  system:controller:pod-certificate-signer:
    rules:
      - create core secrets
      - read,update core secrets troupe-pod-ca
      - read,create,update certificates.k8s.io clustertrustbundles
      - patch certificates.k8s.io podcertificaterequests/status
      - attest,sign certificates.k8s.io signers troupe.dev/pod
    accounts: [kube-system/pod-certificate-signer]
  system:controller:custom-resource-definition-controller:
    rules:
      - read,update,patch apiextensions.k8s.io customresourcedefinitions,customresourcedefinitions/status
      - "read,delete * *"
    accounts: [kube-system/custom-resource-definition-controller]
  system:controller:service-ip-repair-controller:
    rules:
      - read core services
      - read,delete networking.k8s.io ipaddresses
    accounts: [kube-system/service-ip-repair-controller]
  system:controller:rollout-guard:
    rules:
      - read core configmaps,namespaces,nodes,pods
      - read,create,update,delete core secrets
      - read apps controllerrevisions,replicasets
      - read,patch apps daemonsets,deployments,statefulsets
      - patch apps daemonsets/status,deployments/status,statefulsets/status
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/rollout-guard]
  system:controller:dns-rules-controller:
    rules:
      - create core configmaps
      - read core configmaps coredns,coredns-custom,kube-dns
      - read,patch core configmaps troupe-dns
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/dns-rules-controller]
  system:controller:bgp-peer-controller:
    rules:
      - list,watch core nodes
      - read troupe.dev bgppeers
      - update,patch troupe.dev bgppeers/status
    accounts: [kube-system/bgp-peer-controller]
  system:controller:ingress-status-controller:
    rules:
      - read networking.k8s.io ingresses
      - update,patch networking.k8s.io ingresses/status
      - read,create core services
      - update core services troupe-ingress
      - read,create,update,delete discovery.k8s.io endpointslices
    accounts: [kube-system/ingress-status-controller]
  system:controller:ingress-certificate-controller:
    rules:
      - read,patch networking.k8s.io ingresses
      - read gateway.networking.k8s.io gatewayclasses,gateways,httproutes,grpcroutes
      - patch gateway.networking.k8s.io gateways/status
      - read,create,update core secrets
      - read,create,update,delete core configmaps
    accounts: [kube-system/ingress-certificate-controller]
  system:controller:gateway-controller:
    rules:
      - read gateway.networking.k8s.io gatewayclasses,gateways,httproutes,grpcroutes,referencegrants,backendtlspolicies
      - create gateway.networking.k8s.io gatewayclasses
      - update,patch gateway.networking.k8s.io gatewayclasses/status,gateways/status,httproutes/status,grpcroutes/status
      - read,create,update,delete core services
      - read,create,update,delete discovery.k8s.io endpointslices
      - create core configmaps
      - read,update core configmaps troupe-gateway-ports
    accounts: [kube-system/gateway-controller]
  system:controller:event-recorder:
    rules:
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/event-recorder]
  system:controller:event-expiry-controller:
    rules:
      - list,watch,delete core events
    accounts: [kube-system/event-expiry-controller]
  system:controller:front-proxy-controller:
    rules:
      - create core secrets,configmaps
      - read,update,patch core secrets front-proxy-client
      - read,update,patch core configmaps extension-apiserver-authentication
    accounts: [kube-system/front-proxy-controller]
  system:controller:flow-schema-controller:
    rules:
      - read,create,update flowcontrol.apiserver.k8s.io flowschemas,prioritylevelconfigurations
      - patch flowcontrol.apiserver.k8s.io flowschemas/status
    accounts: [kube-system/flow-schema-controller]

  # Controllers that Troupe lacks or includes in others. Users may run them under these names.
  system:controller:endpointslicemirroring-controller:
    rules:
      - read core endpoints,services
      - update core services/finalizers
      - update core endpoints/finalizers
      - read,create,update,delete discovery.k8s.io endpointslices
      - create discovery.k8s.io endpointslices/restricted
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/endpointslicemirroring-controller]
  system:controller:expand-controller:
    rules:
      - read,update,patch core persistentvolumes
      - update,patch core persistentvolumeclaims/status
      - read core persistentvolumeclaims
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/expand-controller]
  system:controller:legacy-service-account-token-cleaner:
    rules:
      - get core configmaps kube-apiserver-legacy-service-account-token-tracking
      - patch,delete core secrets
    accounts: [kube-system/legacy-service-account-token-cleaner]
  system:controller:route-controller:
    rules:
      - list,watch core nodes
      - patch core nodes/status
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/route-controller]
  system:controller:selinux-warning-controller:
    rules:
      - create,patch,update core,events.k8s.io events
      - read core persistentvolumes
      - read core persistentvolumeclaims
      - read core pods
      - read storage.k8s.io csidrivers
    accounts: [kube-system/selinux-warning-controller]
  system:controller:service-cidrs-controller:
    rules:
      - read,update,patch networking.k8s.io servicecidrs
      - update,patch networking.k8s.io servicecidrs/finalizers
      - update,patch networking.k8s.io servicecidrs/status
      - read networking.k8s.io ipaddresses
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/service-cidrs-controller]
  system:controller:ttl-after-finished-controller:
    rules:
      - read,delete batch jobs
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/ttl-after-finished-controller]
  system:controller:ttl-controller:
    rules:
      - list,watch,update,patch core nodes
      - create,patch,update core,events.k8s.io events
    accounts: [kube-system/ttl-controller]

  # Specific to Troupe: each health check by its path, for load balancers and probes.
  system:troupe:health-viewer:
    rules: ["get /healthz/*,/livez/*,/readyz/*"]
    groups: [system:authenticated, system:unauthenticated]
