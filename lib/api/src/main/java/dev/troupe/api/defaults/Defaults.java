package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Resources;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Sets the default values of Kubernetes 1.36 for absent fields, without those of admission plugins (service account,
 * tolerations, priority).
 */
public final class Defaults {
    private static final Map<String, Consumer<ObjectNode>> BY_RESOURCE = Map.ofEntries(
            Map.entry(Resources.PODS, PodDefaults::apply),
            Map.entry(Resources.REPLICA_SETS, WorkloadDefaults::replicaSet),
            Map.entry(Resources.DEPLOYMENTS, WorkloadDefaults::deployment),
            Map.entry(Resources.REPLICATION_CONTROLLERS, ReplicationControllerDefaults::apply),
            Map.entry(Resources.DAEMON_SETS, DaemonSetDefaults::apply),
            Map.entry(Resources.STATEFUL_SETS, StatefulSetDefaults::apply),
            Map.entry(Resources.JOBS, JobDefaults::job),
            Map.entry(Resources.CRON_JOBS, JobDefaults::cronJob),
            Map.entry("podtemplates", WorkloadDefaults::template),
            Map.entry(Resources.SECRETS, SecretDefaults::apply),
            Map.entry(Resources.NAMESPACES, NamespaceDefaults::apply),
            Map.entry(Resources.NODES, NodeDefaults::apply),
            Map.entry(Resources.SERVICES, ServiceDefaults::service),
            Map.entry(Resources.IP_ADDRESS_POOLS, ServiceDefaults::pool),
            Map.entry(Resources.ENDPOINTS, ServiceDefaults::endpoints),
            Map.entry(Resources.ENDPOINT_SLICES, ServiceDefaults::slice),
            Map.entry(Resources.NETWORK_POLICIES, NetworkPolicyDefaults::apply),
            Map.entry(Resources.HORIZONTAL_POD_AUTOSCALERS, AutoscalerDefaults::apply),
            Map.entry(Resources.INGRESS_CLASSES, IngressDefaults::ingressClass),
            Map.entry(Resources.PERSISTENT_VOLUMES, StorageDefaults::volume),
            Map.entry(Resources.PERSISTENT_VOLUME_CLAIMS, StorageDefaults::claim),
            Map.entry(Resources.STORAGE_CLASSES, StorageDefaults::storageClass),
            Map.entry(Resources.CSI_DRIVERS, StorageDefaults::driver),
            Map.entry(Resources.API_SERVICES, ServiceDefaults::apiService),
            Map.entry(Resources.FLOW_SCHEMAS, FlowControlDefaults::schema),
            Map.entry(Resources.PRIORITY_LEVEL_CONFIGURATIONS, FlowControlDefaults::level),
            Map.entry("resourceclaims.resource.k8s.io", DeviceDefaults::claim),
            Map.entry("resourceclaimtemplates.resource.k8s.io", DeviceDefaults::template),
            Map.entry(Resources.PRIORITY_CLASSES, PriorityDefaults::priorityClass),
            Map.entry(Resources.LIMIT_RANGES, LimitRangeDefaults::apply),
            Map.entry(Resources.ROLE_BINDINGS, RbacDefaults::binding),
            Map.entry(Resources.CLUSTER_ROLE_BINDINGS, RbacDefaults::binding),
            Map.entry(Resources.VALIDATING_WEBHOOKS, AdmissionDefaults::validatingWebhooks),
            Map.entry(Resources.MUTATING_WEBHOOKS, AdmissionDefaults::mutatingWebhooks),
            Map.entry(Resources.VALIDATING_POLICIES, AdmissionDefaults::policy),
            Map.entry(Resources.MUTATING_POLICIES, AdmissionDefaults::policy),
            Map.entry(Resources.VALIDATING_POLICY_BINDINGS, AdmissionDefaults::binding),
            Map.entry(Resources.MUTATING_POLICY_BINDINGS, AdmissionDefaults::binding));

    private Defaults() {}

    /**
     * Adds the defaults of {@code kind} to {@code object}. Applying them again changes nothing. Never throws, whatever
     * values the object contains.
     */
    public static void apply(KindDefinition kind, ObjectNode object) {
        Consumer<ObjectNode> defaults = BY_RESOURCE.get(kind.resource());
        if (defaults != null) {
            defaults.accept(object);
        }
    }
}
