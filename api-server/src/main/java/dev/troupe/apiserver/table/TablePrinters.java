package dev.troupe.apiserver.table;

import dev.troupe.api.KindDefinition;
import dev.troupe.api.Resources;
import dev.troupe.api.format.CustomVersions;
import dev.troupe.api.select.SelectorText;
import java.util.List;
import java.util.Map;

/** The printers of all kinds. */
public final class TablePrinters {
    private final Map<String, TablePrinter> byResource = Map.ofEntries(
            Map.entry(Resources.PODS, new PodPrinter()),
            Map.entry(Resources.NODES, new NodePrinter()),
            Map.entry(Resources.CUSTOM_RESOURCE_DEFINITIONS, new DefinitionPrinter()),
            Map.entry("componentstatuses", new ComponentStatusPrinter()),
            Map.entry(Resources.EVENTS, new EventPrinter()),
            Map.entry(Resources.REPLICA_SETS, new ReplicaSetPrinter(SelectorText::of)),
            Map.entry(Resources.DEPLOYMENTS, new DeploymentPrinter()),
            Map.entry(Resources.REPLICATION_CONTROLLERS, new ReplicaSetPrinter(SelectorText::ofLabels)),
            Map.entry(Resources.DAEMON_SETS, new DaemonSetPrinter()),
            Map.entry(Resources.STATEFUL_SETS, new StatefulSetPrinter()),
            Map.entry(Resources.JOBS, new JobPrinter()),
            Map.entry(Resources.CRON_JOBS, new CronJobPrinter()),
            Map.entry("podtemplates", new PodTemplatePrinter()),
            Map.entry(Resources.SERVICES, new ServicePrinter()),
            Map.entry(Resources.ENDPOINTS, new EndpointsPrinter()),
            Map.entry(Resources.ENDPOINT_SLICES, new EndpointSlicePrinter()),
            Map.entry(Resources.IP_ADDRESSES, new IpAddressPrinter()),
            Map.entry(Resources.SERVICE_CIDRS, new ServiceCidrPrinter()),
            Map.entry(Resources.NETWORK_POLICIES, new NetworkPolicyPrinter()),
            Map.entry(Resources.INGRESSES, new IngressPrinter()),
            Map.entry(Resources.INGRESS_CLASSES, new IngressClassPrinter()),
            Map.entry(Resources.PERSISTENT_VOLUMES, PersistentVolumePrinters.volume()),
            Map.entry(Resources.PERSISTENT_VOLUME_CLAIMS, PersistentVolumePrinters.claim()),
            Map.entry(Resources.STORAGE_CLASSES, StoragePrinters.storageClass()),
            Map.entry(Resources.CSI_DRIVERS, StoragePrinters.csiDriver()),
            Map.entry(Resources.CSI_STORAGE_CAPACITIES, StoragePrinters.csiStorageCapacity()),
            Map.entry(Resources.VOLUME_ATTACHMENTS, StoragePrinters.volumeAttachment()),
            Map.entry(Resources.API_SERVICES, ApiServicePrinter.apiService()),
            Map.entry(Resources.FLOW_SCHEMAS, FlowControlPrinters.flowSchema()),
            Map.entry(Resources.VALIDATING_POLICIES, AdmissionPrinters.validatingPolicy()),
            Map.entry(Resources.MUTATING_POLICIES, AdmissionPrinters.mutatingPolicy()),
            Map.entry(Resources.VALIDATING_POLICY_BINDINGS, AdmissionPrinters.binding()),
            Map.entry(Resources.MUTATING_POLICY_BINDINGS, AdmissionPrinters.binding()),
            Map.entry(Resources.PRIORITY_LEVEL_CONFIGURATIONS, FlowControlPrinters.priorityLevel()),
            Map.entry(Resources.HORIZONTAL_POD_AUTOSCALERS, new AutoscalerPrinter()),
            Map.entry("nodes.metrics.k8s.io", new UsagePrinter()),
            Map.entry("pods.metrics.k8s.io", new UsagePrinter()),
            Map.entry("configmaps", SettingPrinters.configMap()),
            Map.entry(Resources.LIMIT_RANGES, SettingPrinters.limitRange()),
            Map.entry(Resources.PRIORITY_CLASSES, SettingPrinters.priorityClass()),
            Map.entry(Resources.RESOURCE_QUOTAS, QuotaPrinters.quota()),
            Map.entry(Resources.POD_DISRUPTION_BUDGETS, QuotaPrinters.disruptionBudget()),
            Map.entry(Resources.ROLES, AccessPrinters.role()),
            Map.entry(Resources.CLUSTER_ROLES, AccessPrinters.role()),
            Map.entry(Resources.ROLE_BINDINGS, AccessPrinters.binding()),
            Map.entry(Resources.CLUSTER_ROLE_BINDINGS, AccessPrinters.binding()),
            Map.entry(Resources.CERTIFICATE_SIGNING_REQUESTS, AccessPrinters.certificateRequest()),
            Map.entry(Resources.CONTROLLER_REVISIONS, new ControllerRevisionPrinter()),
            Map.entry("resourceclaims.resource.k8s.io", new ResourceClaimPrinter()));

    /** The printer of the subresource {@code scale}. */
    public static TablePrinter scale() {
        return new CellPrinter(
                List.of(
                        TableColumn.text("Name", "The object's name, unique within its namespace."),
                        TableColumn.number("Desired", "The desired number of replicas."),
                        TableColumn.number("Available", "The present number of replicas."),
                        TableColumn.age()),
                (cells, scale) -> cells.add(PrinterFields.name(scale))
                        .add(scale.at("/spec/replicas").asInt())
                        .add(scale.at("/status/replicas").asInt()));
    }

    /** The kind's own printer, or one that follows its definition. */
    public TablePrinter of(KindDefinition kind, String version) {
        CustomVersions custom = kind.custom();
        if (custom != null) {
            return new CustomPrinter(custom, version);
        }
        TablePrinter own = byResource.get(kind.resource());
        return own != null ? own : new DeclaredPrinter(kind);
    }
}
