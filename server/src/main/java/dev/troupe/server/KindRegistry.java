package dev.troupe.server;

import dev.troupe.admission.policy.AdmissionStrategy;
import dev.troupe.api.Kinds;
import dev.troupe.api.Resources;
import dev.troupe.api.StopAfter;
import dev.troupe.node.strategy.NodeStrategy;
import dev.troupe.pki.CertificateRequest;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.metrics.ResourceMetrics;
import dev.troupe.rbac.RbacIndex;
import dev.troupe.resource.custom.DefinitionStrategy;
import dev.troupe.resource.namespace.NamespaceController;
import dev.troupe.resource.namespace.NamespaceStrategy;
import dev.troupe.resource.plan.Allocator;
import dev.troupe.resource.plan.ResourceStrategy;
import dev.troupe.resource.rbac.CertificateRequestStrategy;
import dev.troupe.resource.rbac.RbacStrategy;
import dev.troupe.service.strategy.EndpointSliceStrategy;
import dev.troupe.service.strategy.IngressStrategy;
import dev.troupe.service.strategy.NetworkPolicyStrategy;
import dev.troupe.service.strategy.ServiceCidrStrategy;
import dev.troupe.service.strategy.ServiceStrategy;
import dev.troupe.storage.binder.ClaimStrategy;
import dev.troupe.storage.binder.DriverStrategy;
import dev.troupe.storage.binder.ProtectedStrategy;
import dev.troupe.workload.autoscaling.AutoscalerController;
import dev.troupe.workload.cronjob.CronJobController;
import dev.troupe.workload.daemonset.DaemonSetController;
import dev.troupe.workload.deployment.DeploymentController;
import dev.troupe.workload.disruption.DisruptionBudgetStrategy;
import dev.troupe.workload.disruption.DisruptionController;
import dev.troupe.workload.job.JobController;
import dev.troupe.workload.job.JobStrategy;
import dev.troupe.workload.replicaset.ReplicaSetController;
import dev.troupe.workload.replicaset.ReplicationManager;
import dev.troupe.workload.statefulset.StatefulSetController;
import dev.troupe.workload.strategy.DaemonSetStrategy;
import dev.troupe.workload.strategy.DeploymentStrategy;
import dev.troupe.workload.strategy.PodStrategy;
import dev.troupe.workload.strategy.ReplicationControllerStrategy;
import dev.troupe.workload.strategy.StatefulSetStrategy;
import dev.troupe.workload.strategy.WorkloadStrategy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The kinds with their own rules and controllers. All others are passive. */
final class KindRegistry {
    private KindRegistry() {}

    /**
     * @param claims allocates cluster IPs and node ports
     * @param roles who may grant which roles
     */
    static Map<String, ResourceStrategy> rules(Supplier<Allocator> claims, RbacIndex roles) {
        RbacStrategy rbac = new RbacStrategy(roles);
        return Map.ofEntries(
                Map.entry(Resources.NAMESPACES, new NamespaceStrategy()),
                Map.entry(Resources.CUSTOM_RESOURCE_DEFINITIONS, new DefinitionStrategy()),
                Map.entry(Resources.NODES, new NodeStrategy()),
                Map.entry(Resources.PODS, new PodStrategy()),
                Map.entry("podtemplates", ResourceStrategy.COUNTED),
                Map.entry(Resources.JOBS, new JobStrategy()),
                Map.entry(Resources.CRON_JOBS, ResourceStrategy.COUNTED),
                Map.entry(Resources.REPLICA_SETS, new WorkloadStrategy()),
                Map.entry(Resources.DEPLOYMENTS, new DeploymentStrategy()),
                Map.entry(Resources.POD_DISRUPTION_BUDGETS, new DisruptionBudgetStrategy()),
                Map.entry(Resources.REPLICATION_CONTROLLERS, new ReplicationControllerStrategy()),
                Map.entry(Resources.DAEMON_SETS, new DaemonSetStrategy()),
                Map.entry(Resources.STATEFUL_SETS, new StatefulSetStrategy()),
                Map.entry(Resources.SERVICES, new ServiceStrategy(claims)),
                Map.entry(Resources.ENDPOINT_SLICES, new EndpointSliceStrategy()),
                Map.entry(Resources.SERVICE_CIDRS, new ServiceCidrStrategy()),
                Map.entry(Resources.NETWORK_POLICIES, new NetworkPolicyStrategy()),
                Map.entry(Resources.INGRESSES, new IngressStrategy()),
                Map.entry(Resources.INGRESS_CLASSES, ResourceStrategy.COUNTED),
                Map.entry(Resources.PERSISTENT_VOLUMES, ProtectedStrategy.volumes()),
                Map.entry(Resources.PERSISTENT_VOLUME_CLAIMS, new ClaimStrategy()),
                Map.entry(Resources.VOLUME_ATTRIBUTES_CLASSES, ProtectedStrategy.attributesClasses()),
                Map.entry(Resources.CSI_DRIVERS, new DriverStrategy()),
                Map.entry(Resources.FLOW_SCHEMAS, ResourceStrategy.COUNTED),
                Map.entry(Resources.PRIORITY_LEVEL_CONFIGURATIONS, ResourceStrategy.COUNTED),
                Map.entry("deviceclasses.resource.k8s.io", ResourceStrategy.COUNTED),
                Map.entry("resourceslices.resource.k8s.io", ResourceStrategy.COUNTED),
                Map.entry(Resources.PRIORITY_CLASSES, ResourceStrategy.COUNTED),
                Map.entry(
                        Resources.CERTIFICATE_SIGNING_REQUESTS,
                        new CertificateRequestStrategy(roles, CertificateRequest::flaw)),
                Map.entry(Resources.VALIDATING_WEBHOOKS, AdmissionStrategy.WEBHOOKS),
                Map.entry(Resources.MUTATING_WEBHOOKS, AdmissionStrategy.WEBHOOKS),
                Map.entry(Resources.VALIDATING_POLICIES, AdmissionStrategy.POLICY),
                Map.entry(Resources.MUTATING_POLICIES, AdmissionStrategy.POLICY),
                Map.entry(Resources.VALIDATING_POLICY_BINDINGS, ResourceStrategy.COUNTED),
                Map.entry(Resources.MUTATING_POLICY_BINDINGS, ResourceStrategy.COUNTED),
                Map.entry(Resources.ROLES, rbac),
                Map.entry(Resources.CLUSTER_ROLES, rbac),
                Map.entry(Resources.ROLE_BINDINGS, rbac),
                Map.entry(Resources.CLUSTER_ROLE_BINDINGS, rbac));
    }

    /** The resources whose objects have controllers. */
    static Set<String> controlled(Kinds kinds) {
        return controllers(kinds, nodes -> CompletableFuture.completedFuture(List.of()), StopAfter.NEVER)
                .keySet();
    }

    /**
     * @param metrics the usage of pods, for autoscalers
     * @param stopAfter the default for pods of StatefulSets
     */
    static Map<String, Controller> controllers(Kinds kinds, ResourceMetrics metrics, StopAfter stopAfter) {
        return Map.of(
                Resources.NAMESPACES, new NamespaceController(kinds),
                Resources.JOBS, new JobController(),
                Resources.CRON_JOBS, new CronJobController(),
                Resources.REPLICA_SETS, new ReplicaSetController(),
                Resources.POD_DISRUPTION_BUDGETS, new DisruptionController(kinds),
                Resources.REPLICATION_CONTROLLERS, new ReplicationManager(),
                Resources.DAEMON_SETS, new DaemonSetController(),
                Resources.STATEFUL_SETS, new StatefulSetController(stopAfter),
                Resources.HORIZONTAL_POD_AUTOSCALERS, new AutoscalerController(kinds, metrics),
                Resources.DEPLOYMENTS, new DeploymentController());
    }
}
