package dev.troupe.api;

/**
 * Constants for the resources that code refers to, as in {@link ResourceKey#resource}: the plural, and the group if there
 * is one. A kind needs none to be served.
 */
public final class Resources {
    public static final String API_SERVICES = "apiservices.apiregistration.k8s.io";
    public static final String BGP_PEERS = "bgppeers.troupe.dev";
    public static final String CLUSTER_TRUST_BUNDLES = "clustertrustbundles.certificates.k8s.io";
    public static final String CUSTOM_RESOURCE_DEFINITIONS = "customresourcedefinitions.apiextensions.k8s.io";
    public static final String CERTIFICATE_SIGNING_REQUESTS = "certificatesigningrequests.certificates.k8s.io";
    public static final String CLUSTER_ROLES = "clusterroles.rbac.authorization.k8s.io";
    public static final String CLUSTER_ROLE_BINDINGS = "clusterrolebindings.rbac.authorization.k8s.io";
    public static final String CONFIG_MAPS = "configmaps";
    public static final String CONTROLLER_REVISIONS = "controllerrevisions.apps";
    public static final String CSI_DRIVERS = "csidrivers.storage.k8s.io";
    public static final String CSI_NODES = "csinodes.storage.k8s.io";
    public static final String CSI_STORAGE_CAPACITIES = "csistoragecapacities.storage.k8s.io";
    public static final String DAEMON_SETS = "daemonsets.apps";
    public static final String CRON_JOBS = "cronjobs.batch";
    public static final String DEPLOYMENTS = "deployments.apps";
    public static final String ENDPOINTS = "endpoints";
    public static final String ENDPOINT_SLICES = "endpointslices.discovery.k8s.io";
    public static final String EVENTS = "events";
    public static final String FLOW_SCHEMAS = "flowschemas.flowcontrol.apiserver.k8s.io";
    public static final String HORIZONTAL_POD_AUTOSCALERS = "horizontalpodautoscalers.autoscaling";
    public static final String INGRESSES = "ingresses.networking.k8s.io";
    public static final String INGRESS_CLASSES = "ingressclasses.networking.k8s.io";
    public static final String IP_ADDRESSES = "ipaddresses.networking.k8s.io";
    public static final String IP_ADDRESS_POOLS = "ipaddresspools.troupe.dev";
    public static final String JOBS = "jobs.batch";
    public static final String LEASES = "leases.coordination.k8s.io";
    public static final String LIMIT_RANGES = "limitranges";
    public static final String MUTATING_POLICIES = "mutatingadmissionpolicies.admissionregistration.k8s.io";
    public static final String MUTATING_POLICY_BINDINGS =
            "mutatingadmissionpolicybindings.admissionregistration.k8s.io";
    public static final String MUTATING_WEBHOOKS = "mutatingwebhookconfigurations.admissionregistration.k8s.io";
    public static final String NAMESPACES = "namespaces";
    public static final String NETWORK_POLICIES = "networkpolicies.networking.k8s.io";
    public static final String NODES = "nodes";
    public static final String PERSISTENT_VOLUME_CLAIMS = "persistentvolumeclaims";
    public static final String PERSISTENT_VOLUMES = "persistentvolumes";
    public static final String POD_CERTIFICATE_REQUESTS = "podcertificaterequests.certificates.k8s.io";
    public static final String VOLUME_ATTRIBUTES_CLASSES = "volumeattributesclasses.storage.k8s.io";
    public static final String STORAGE_CLASSES = "storageclasses.storage.k8s.io";
    public static final String REGISTRY_IMAGES = "registryimages.troupe.dev";
    public static final String VOLUME_COPIES = "volumecopies.troupe.dev";
    public static final String VOLUME_OPERATIONS = "volumeoperations.troupe.dev";
    public static final String PODS = "pods";
    public static final String POD_DISRUPTION_BUDGETS = "poddisruptionbudgets.policy";
    public static final String PRIORITY_CLASSES = "priorityclasses.scheduling.k8s.io";
    public static final String PRIORITY_LEVEL_CONFIGURATIONS =
            "prioritylevelconfigurations.flowcontrol.apiserver.k8s.io";
    public static final String REPLICA_SETS = "replicasets.apps";
    public static final String DEVICE_CLASSES = "deviceclasses.resource.k8s.io";
    public static final String DEVICE_TAINT_RULES = "devicetaintrules.resource.k8s.io";
    public static final String RESOURCE_CLAIMS = "resourceclaims.resource.k8s.io";
    public static final String RESOURCE_CLAIM_TEMPLATES = "resourceclaimtemplates.resource.k8s.io";
    public static final String RESOURCE_SLICES = "resourceslices.resource.k8s.io";
    public static final String RESOURCE_QUOTAS = "resourcequotas";
    public static final String REPLICATION_CONTROLLERS = "replicationcontrollers";
    public static final String ROLES = "roles.rbac.authorization.k8s.io";
    public static final String ROLE_BINDINGS = "rolebindings.rbac.authorization.k8s.io";
    public static final String RUNTIME_CLASSES = "runtimeclasses.node.k8s.io";
    public static final String SECRETS = "secrets";
    public static final String SERVICES = "services";
    public static final String SERVICE_ACCOUNTS = "serviceaccounts";
    public static final String SERVICE_CIDRS = "servicecidrs.networking.k8s.io";
    public static final String STATEFUL_SETS = "statefulsets.apps";
    public static final String STORAGE_VERSION_MIGRATIONS = "storageversionmigrations.storagemigration.k8s.io";
    public static final String VALIDATING_POLICIES = "validatingadmissionpolicies.admissionregistration.k8s.io";
    public static final String VALIDATING_POLICY_BINDINGS =
            "validatingadmissionpolicybindings.admissionregistration.k8s.io";
    public static final String VALIDATING_WEBHOOKS = "validatingwebhookconfigurations.admissionregistration.k8s.io";
    public static final String VOLUME_ATTACHMENTS = "volumeattachments.storage.k8s.io";

    private Resources() {}
}
