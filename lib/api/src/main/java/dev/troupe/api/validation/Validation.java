package dev.troupe.api.validation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Resources;
import dev.troupe.api.validation.access.CertificateRequestValidation;
import dev.troupe.api.validation.access.RoleBindingValidation;
import dev.troupe.api.validation.access.RoleValidation;
import dev.troupe.api.validation.apps.AutoscalerValidation;
import dev.troupe.api.validation.apps.ControllerRevisionValidation;
import dev.troupe.api.validation.apps.DaemonSetValidation;
import dev.troupe.api.validation.apps.DeploymentValidation;
import dev.troupe.api.validation.apps.DisruptionBudgetValidation;
import dev.troupe.api.validation.apps.ReplicaSetValidation;
import dev.troupe.api.validation.apps.ReplicationControllerValidation;
import dev.troupe.api.validation.apps.StatefulSetValidation;
import dev.troupe.api.validation.batch.CronJobValidation;
import dev.troupe.api.validation.batch.JobValidation;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.MetadataRules;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.core.ConfigMapValidation;
import dev.troupe.api.validation.core.EventValidation;
import dev.troupe.api.validation.core.LeaseValidation;
import dev.troupe.api.validation.core.LimitRangeValidation;
import dev.troupe.api.validation.core.NamespaceValidation;
import dev.troupe.api.validation.core.NodeValidation;
import dev.troupe.api.validation.core.PriorityClassValidation;
import dev.troupe.api.validation.core.ResourceQuotaValidation;
import dev.troupe.api.validation.core.RuntimeClassValidation;
import dev.troupe.api.validation.core.SecretValidation;
import dev.troupe.api.validation.device.DeviceClassValidation;
import dev.troupe.api.validation.device.ResourceClaimTemplateValidation;
import dev.troupe.api.validation.device.ResourceClaimValidation;
import dev.troupe.api.validation.device.ResourceSliceValidation;
import dev.troupe.api.validation.networking.AddressPoolValidation;
import dev.troupe.api.validation.networking.EndpointsValidation;
import dev.troupe.api.validation.networking.IngressClassValidation;
import dev.troupe.api.validation.networking.IngressValidation;
import dev.troupe.api.validation.networking.IpAddressValidation;
import dev.troupe.api.validation.networking.NetworkPolicyValidation;
import dev.troupe.api.validation.networking.ServiceCidrValidation;
import dev.troupe.api.validation.networking.ServiceValidation;
import dev.troupe.api.validation.pod.PodResizeRules;
import dev.troupe.api.validation.pod.PodSpecRules;
import dev.troupe.api.validation.pod.PodTemplateValidation;
import dev.troupe.api.validation.pod.PodUpdateRules;
import dev.troupe.api.validation.pod.PodValidation;
import dev.troupe.api.validation.pod.ProfileAnnotations;
import dev.troupe.api.validation.server.AdmissionBindingValidation;
import dev.troupe.api.validation.server.AdmissionPolicyValidation;
import dev.troupe.api.validation.server.ApiServiceValidation;
import dev.troupe.api.validation.server.FlowSchemaValidation;
import dev.troupe.api.validation.server.PriorityLevelValidation;
import dev.troupe.api.validation.server.WebhookConfigurationValidation;
import dev.troupe.api.validation.storage.CsiDriverValidation;
import dev.troupe.api.validation.storage.CsiNodeValidation;
import dev.troupe.api.validation.storage.CsiStorageCapacityValidation;
import dev.troupe.api.validation.storage.PersistentVolumeClaimValidation;
import dev.troupe.api.validation.storage.PersistentVolumeValidation;
import dev.troupe.api.validation.storage.StorageClassValidation;
import dev.troupe.api.validation.storage.VolumeAttachmentValidation;
import dev.troupe.api.validation.storage.VolumeAttributesClassValidation;
import java.util.List;
import java.util.Map;

/**
 * Validates objects as kube-apiserver does before it stores them, with its messages and paths. Objects must have been
 * decoded and have defaults; no value in them causes an exception.
 *
 * <p>For a kind without its own rules, only the metadata is checked.
 */
public final class Validation {
    private static final KindValidation ANY = KindValidation.named(NameRule.PATH_SEGMENT);
    private static final KindValidation CUSTOM = KindValidation.named(NameRule.DNS_SUBDOMAIN);

    private static final Map<String, KindValidation> BY_RESOURCE = Map.ofEntries(
            Map.entry(Resources.PODS, new PodValidation()),
            Map.entry(Resources.REPLICA_SETS, new ReplicaSetValidation()),
            Map.entry(Resources.DEPLOYMENTS, new DeploymentValidation()),
            Map.entry(Resources.REPLICATION_CONTROLLERS, new ReplicationControllerValidation()),
            Map.entry(Resources.DAEMON_SETS, new DaemonSetValidation()),
            Map.entry(Resources.STATEFUL_SETS, new StatefulSetValidation()),
            Map.entry(Resources.JOBS, new JobValidation()),
            Map.entry(Resources.CRON_JOBS, new CronJobValidation()),
            Map.entry("podtemplates", new PodTemplateValidation()),
            Map.entry(Resources.CONFIG_MAPS, new ConfigMapValidation()),
            Map.entry(Resources.SECRETS, new SecretValidation()),
            Map.entry(Resources.NAMESPACES, new NamespaceValidation()),
            Map.entry(Resources.NODES, new NodeValidation()),
            Map.entry(Resources.SERVICE_ACCOUNTS, KindValidation.named(NameRule.DNS_SUBDOMAIN)),
            Map.entry(Resources.LEASES, new LeaseValidation()),
            Map.entry(Resources.EVENTS, new EventValidation()),
            Map.entry(Resources.SERVICES, new ServiceValidation()),
            Map.entry(Resources.NETWORK_POLICIES, new NetworkPolicyValidation()),
            Map.entry(Resources.INGRESSES, new IngressValidation()),
            Map.entry(Resources.INGRESS_CLASSES, new IngressClassValidation()),
            Map.entry(Resources.IP_ADDRESSES, new IpAddressValidation()),
            Map.entry(Resources.SERVICE_CIDRS, new ServiceCidrValidation()),
            Map.entry(Resources.IP_ADDRESS_POOLS, new AddressPoolValidation()),
            Map.entry(Resources.ENDPOINTS, new EndpointsValidation()),
            Map.entry(Resources.ENDPOINT_SLICES, new EndpointsValidation()),
            Map.entry(Resources.PERSISTENT_VOLUMES, new PersistentVolumeValidation()),
            Map.entry(Resources.PERSISTENT_VOLUME_CLAIMS, new PersistentVolumeClaimValidation()),
            Map.entry(Resources.CONTROLLER_REVISIONS, new ControllerRevisionValidation()),
            Map.entry(Resources.STORAGE_CLASSES, new StorageClassValidation()),
            Map.entry(Resources.VOLUME_ATTRIBUTES_CLASSES, new VolumeAttributesClassValidation()),
            Map.entry(Resources.CSI_DRIVERS, new CsiDriverValidation()),
            Map.entry(Resources.CSI_NODES, new CsiNodeValidation()),
            Map.entry(Resources.CSI_STORAGE_CAPACITIES, new CsiStorageCapacityValidation()),
            Map.entry(Resources.VOLUME_ATTACHMENTS, new VolumeAttachmentValidation()),
            Map.entry(Resources.API_SERVICES, new ApiServiceValidation()),
            Map.entry(Resources.FLOW_SCHEMAS, new FlowSchemaValidation()),
            Map.entry(Resources.PRIORITY_LEVEL_CONFIGURATIONS, new PriorityLevelValidation()),
            Map.entry("deviceclasses.resource.k8s.io", new DeviceClassValidation()),
            Map.entry("resourceclaims.resource.k8s.io", new ResourceClaimValidation()),
            Map.entry("resourceclaimtemplates.resource.k8s.io", new ResourceClaimTemplateValidation()),
            Map.entry("resourceslices.resource.k8s.io", new ResourceSliceValidation()),
            Map.entry(Resources.PRIORITY_CLASSES, new PriorityClassValidation()),
            Map.entry(Resources.LIMIT_RANGES, new LimitRangeValidation()),
            Map.entry(Resources.HORIZONTAL_POD_AUTOSCALERS, new AutoscalerValidation()),
            Map.entry(Resources.POD_DISRUPTION_BUDGETS, new DisruptionBudgetValidation()),
            Map.entry(Resources.RESOURCE_QUOTAS, new ResourceQuotaValidation()),
            Map.entry(Resources.RUNTIME_CLASSES, new RuntimeClassValidation()),
            Map.entry(Resources.CERTIFICATE_SIGNING_REQUESTS, new CertificateRequestValidation()),
            Map.entry(Resources.ROLES, new RoleValidation(true)),
            Map.entry(Resources.CLUSTER_ROLES, new RoleValidation(false)),
            Map.entry(Resources.ROLE_BINDINGS, new RoleBindingValidation(true)),
            Map.entry(Resources.CLUSTER_ROLE_BINDINGS, new RoleBindingValidation(false)),
            Map.entry(Resources.VALIDATING_WEBHOOKS, new WebhookConfigurationValidation()),
            Map.entry(Resources.MUTATING_WEBHOOKS, new WebhookConfigurationValidation()),
            Map.entry(Resources.VALIDATING_POLICIES, new AdmissionPolicyValidation(false)),
            Map.entry(Resources.MUTATING_POLICIES, new AdmissionPolicyValidation(true)),
            Map.entry(Resources.VALIDATING_POLICY_BINDINGS, new AdmissionBindingValidation(false)),
            Map.entry(Resources.MUTATING_POLICY_BINDINGS, new AdmissionBindingValidation(true)));

    private Validation() {}

    /** The errors in a new object with defaults; empty if it is valid. */
    public static List<FieldError> create(KindDefinition kind, ObjectNode object) {
        KindValidation rules = of(kind);
        Errors errors = new Errors();
        MetadataRules.check(kind, rules.names(), object, errors);
        rules.content(object, errors);
        rules.create(object, errors);
        errors.addAll(ProfileAnnotations.check(kind, object));
        errors.addAll(UnsupportedFields.check(kind, object));
        return errors.toList();
    }

    /**
     * The errors in the replacement of {@code old} by {@code next}; empty if it is valid. {@code next} may omit system
     * metadata (uid, creationTimestamp, …), but not change it.
     */
    public static List<FieldError> update(KindDefinition kind, ObjectNode old, ObjectNode next) {
        KindValidation rules = of(kind);
        Errors errors = new Errors(old);
        MetadataRules.update(old, next, errors);
        MetadataRules.check(kind, rules.names(), next, errors);
        rules.content(next, errors);
        rules.update(old, next, errors);
        errors.addAll(ProfileAnnotations.added(kind, old, next));
        errors.addAll(UnsupportedFields.added(kind, old, next));
        return errors.toList();
    }

    /**
     * The errors in a write of a subresource that changes the object itself; empty if it is valid. Some changes are
     * possible only through a subresource: binding sets a Pod's node, {@code ephemeralcontainers} adds such containers,
     * and {@code resize} changes the containers' resources.
     *
     * @param subresource {@code status}, {@code binding}, …; empty for the object itself
     */
    public static List<FieldError> update(KindDefinition kind, String subresource, ObjectNode old, ObjectNode next) {
        return switch (subresource) {
            case "status" -> status(kind, old, next);
            case "ephemeralcontainers" -> ephemeralContainers(old, next);
            case "resize" -> resize(old, next);
            case "binding" -> binding(old, next);
            default -> update(kind, old, next);
        };
    }

    /** A binding changes only the node and annotations. */
    private static List<FieldError> binding(ObjectNode old, ObjectNode next) {
        Errors errors = new Errors(old);
        MetadataRules.update(old, next, errors);
        PodValidation.annotations(Fields.object(next, "metadata"), Path.METADATA.child("annotations"), errors);
        PodSpecRules.names(Fields.object(next, "spec"), Path.SPEC, errors);
        return errors.toList();
    }

    /** The errors in a write of the status subresource; empty if it is valid. Does not check the spec. */
    public static List<FieldError> status(KindDefinition kind, ObjectNode old, ObjectNode next) {
        Errors errors = new Errors(old);
        MetadataRules.update(old, next, errors);
        MetadataRules.changeable(kind, Fields.object(next, "metadata"), errors);
        of(kind).status(old, next, errors);
        return errors.toList();
    }

    /** The errors in a write of a Pod's {@code ephemeralcontainers} subresource; empty if it is valid. */
    public static List<FieldError> ephemeralContainers(ObjectNode oldPod, ObjectNode nextPod) {
        Errors errors = new Errors(oldPod);
        MetadataRules.update(oldPod, nextPod, errors);
        new PodValidation().content(nextPod, errors);
        PodUpdateRules.ephemeralContainers(oldPod, nextPod, errors);
        return errors.toList();
    }

    private static List<FieldError> resize(ObjectNode oldPod, ObjectNode nextPod) {
        Errors errors = new Errors();
        MetadataRules.update(oldPod, nextPod, errors);
        new PodValidation().content(nextPod, errors);
        PodResizeRules.check(oldPod, nextPod, errors);
        return errors.toList();
    }

    private static KindValidation of(KindDefinition kind) {
        return kind.custom() == null ? BY_RESOURCE.getOrDefault(kind.resource(), ANY) : CUSTOM;
    }
}
