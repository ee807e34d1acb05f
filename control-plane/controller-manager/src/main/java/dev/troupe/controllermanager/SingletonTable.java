package dev.troupe.controllermanager;

import static dev.troupe.controllermanager.SingletonSpec.Scope.CLUSTER_ONLY;
import static dev.troupe.controllermanager.SingletonSpec.Scope.PLANS;
import static dev.troupe.controllermanager.SingletonSpec.Scope.SIMULATOR;

import com.typesafe.config.Config;
import dev.troupe.admission.policy.PolicyStatusController;
import dev.troupe.api.Kinds;
import dev.troupe.apiserver.aggregation.FrontProxyCertificate;
import dev.troupe.apiserver.audit.WriteAudit;
import dev.troupe.authorization.Authorizer;
import dev.troupe.certificates.CertificateSigner;
import dev.troupe.certificates.pod.TrustBundlePublisher;
import dev.troupe.certificates.rotation.CaRotationAgent;
import dev.troupe.cluster.bootstrap.NetworkPart;
import dev.troupe.cluster.nodelifecycle.TerminatedPods;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controllermanager.SingletonSpec.Scope;
import dev.troupe.dns.DnsRulesController;
import dev.troupe.ingresscertificates.IngressCertificateController;
import dev.troupe.ingresscertificates.plan.CertificateSettings;
import dev.troupe.ingresscontrollers.gateway.GatewayController;
import dev.troupe.ingresscontrollers.ingress.IngressStatusController;
import dev.troupe.pki.Pki;
import dev.troupe.placement.Relocation;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.protocol.history.KeepSettings;
import dev.troupe.protocol.metrics.ResourceMetrics;
import dev.troupe.protocol.object.ControlNodeCipher;
import dev.troupe.protocol.time.BackOff;
import dev.troupe.resource.ControllerActivator;
import dev.troupe.resource.ObjectSharding;
import dev.troupe.resource.custom.DefinitionController;
import dev.troupe.resource.event.EventExpiry;
import dev.troupe.resource.flowcontrol.FlowSchemaController;
import dev.troupe.resource.ownership.GarbageCollector;
import dev.troupe.resource.quota.QuotaLedger;
import dev.troupe.resource.rbac.ClusterRoleAggregation;
import dev.troupe.scheduler.Rebalancer;
import dev.troupe.scheduler.Scheduler;
import dev.troupe.scheduler.SchedulerSettings;
import dev.troupe.scheduler.TaintEviction;
import dev.troupe.service.allocator.ServiceAllocationRepairer;
import dev.troupe.service.allocator.ServiceCidrController;
import dev.troupe.service.bgp.BgpPeerStatusController;
import dev.troupe.service.endpoints.EndpointsController;
import dev.troupe.service.loadbalancer.LoadBalancerIpController;
import dev.troupe.service.plan.MachineAccess;
import dev.troupe.serviceaccount.KeyRotation;
import dev.troupe.serviceaccount.KeySchedule;
import dev.troupe.serviceaccount.RootCaPublisher;
import dev.troupe.serviceaccount.TokenIssuer;
import dev.troupe.serviceaccount.TokenSecretController;
import dev.troupe.storage.backup.RestoredCluster;
import dev.troupe.storage.backup.VolumeBackupController;
import dev.troupe.storage.binder.EphemeralVolumeController;
import dev.troupe.storage.binder.KeepTimesRecorder;
import dev.troupe.storage.binder.PersistentVolumeBinder;
import dev.troupe.storage.binder.VolumeAttachmentController;
import dev.troupe.storage.binder.VolumeProtection;
import dev.troupe.storage.operation.VolumeOperationController;
import dev.troupe.storage.snapshot.SnapshotApiController;
import dev.troupe.storage.snapshot.SnapshotController;
import dev.troupe.storage.snapshot.SnapshotScheduleController;
import dev.troupe.workload.claim.DeviceTaintEviction;
import dev.troupe.workload.claim.ResourceClaimController;
import dev.troupe.workload.job.OrphanedJobPods;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/** All controllers that run once in a cluster. Control nodes, plans and the simulator start theirs from this table. */
public final class SingletonTable {
    /** A copy starts this one itself, because its writes need the ledger's address. */
    public static final String QUOTAS = "resource-quota";

    /**
     * What only a real control node has.
     *
     * @param evictions a context whose client asks the disruption budgets
     * @param lastCharge when a former ledger of quotas may have charged its last write
     * @param activeNode this node's name while it gathers the shards and does not stop; otherwise empty
     */
    public record NodeParts(
            Pki pki,
            ControlNodeCipher cipher,
            TokenIssuer tokens,
            Authorizer authorizer,
            ObjectSharding entities,
            Controller.Context evictions,
            Supplier<Instant> lastCharge,
            Supplier<String> activeNode,
            MachineAccess machines,
            ClusterHistory history,
            CompletionStage<ResourceMetrics> metrics,
            CompletionStage<WriteAudit> audit) {}

    private final Config config;
    private final Kinds kinds;
    private final @Nullable NodeParts node;

    private SingletonTable(Config config, Kinds kinds, @Nullable NodeParts node) {
        this.config = config;
        this.kinds = kinds;
        this.node = node;
    }

    public static List<SingletonSpec> ofNode(Config config, Kinds kinds, NodeParts node) {
        return new SingletonTable(config, kinds, node).all().toList();
    }

    public static List<SingletonSpec> ofCopy(Config config, Kinds kinds, Scope scope) {
        return new SingletonTable(config, kinds, null)
                .all()
                .filter(spec -> spec.scope() == scope && spec.enabled())
                .toList();
    }

    private Stream<SingletonSpec> all() {
        return Stream.of(workloads(), network(), api()).flatMap(List::stream);
    }

    private List<SingletonSpec> workloads() {
        return List.of(
                row("scheduler", PLANS, context -> Scheduler.create(SchedulerSettings.from(config), context)),
                row("taint-eviction", PLANS, TaintEviction::create),
                row("garbage-collector", PLANS, context -> GarbageCollector.create(context, kinds)),
                row("custom-resource-definitions", PLANS, DefinitionController::create),
                row("job-pod-finalizers", PLANS, OrphanedJobPods::create),
                row("persistent-volume-binder", PLANS, this::binder),
                row("ephemeral-volume", PLANS, EphemeralVolumeController::create),
                row("volume-protection", PLANS, VolumeProtection::create),
                row(
                        "volume-operations",
                        PLANS,
                        context -> VolumeOperationController.create(
                                context,
                                new Relocation(SchedulerSettings.from(config).weights())::problems)),
                row("resource-claims", PLANS, ResourceClaimController::create),
                row("device-taint-eviction", PLANS, DeviceTaintEviction::create),
                row("terminated-pods", SIMULATOR, context -> TerminatedPods.create(context, config)),
                row("volume-backup", CLUSTER_ONLY, this::volumeBackups),
                row("snapshot-api", CLUSTER_ONLY, SnapshotApiController::create)
                        .onlyIf(config.getBoolean(SnapshotApiController.ENABLED)),
                row("volume-snapshots", PLANS, SnapshotController::create),
                row("snapshot-schedules", CLUSTER_ONLY, SnapshotScheduleController::create),
                row("rollout-guard", CLUSTER_ONLY, context -> new NodeGuardPorts(node()).guard(context, kinds)),
                row("volume-attachment", CLUSTER_ONLY, VolumeAttachmentController::create),
                row(
                        "controller-activator",
                        CLUSTER_ONLY,
                        context -> ControllerActivator.create(
                                node().entities(), context.feed(), KindRegistry.controlled(kinds))),
                row("rebalancer", CLUSTER_ONLY, _ -> Rebalancer.create(node().evictions(), config))
                        .onlyIf(config.getBoolean(Rebalancer.ENABLED)));
    }

    private List<SingletonSpec> network() {
        ServiceNetworkConfig ranges = ServiceNetworkConfig.from(config);
        boolean ingress = NetworkSwitches.from(config).enabled(NetworkPart.INGRESS);
        boolean balancer = NetworkSwitches.from(config).enabled(NetworkPart.LOAD_BALANCER);
        return List.of(
                row("endpoints-controller", PLANS, this::endpoints),
                row(
                        "service-ip-repair-controller",
                        SIMULATOR,
                        context -> ServiceAllocationRepairer.create(ranges.nodePorts(), context)),
                row(
                        "service-cidrs",
                        CLUSTER_ONLY,
                        context -> ServiceCidrController.create(ranges.clusterIps(context::feed), context)),
                row("ingress-status-controller", CLUSTER_ONLY, IngressStatusController::create)
                        .onlyIf(ingress),
                row(
                                "ingress-certificates",
                                CLUSTER_ONLY,
                                context ->
                                        IngressCertificateController.create(CertificateSettings.from(config), context))
                        .onlyIf(ingress),
                row("gateway-controller", CLUSTER_ONLY, GatewayController::create)
                        .onlyIf(ingress),
                row(
                                "load-balancer-controller",
                                CLUSTER_ONLY,
                                context ->
                                        LoadBalancerIpController.create(ranges.reserved(), node().machines(), context))
                        .onlyIf(balancer),
                row(
                                "dns-rules",
                                CLUSTER_ONLY,
                                context -> DnsRulesController.create(ranges.dns(config, context::feed), context))
                        .onlyIf(NetworkSwitches.from(config).enabled(NetworkPart.DNS)),
                row("bgp-peer-controller", CLUSTER_ONLY, BgpPeerStatusController::create)
                        .onlyIf(balancer));
    }

    private List<SingletonSpec> api() {
        return List.of(
                row("clusterrole-aggregation", CLUSTER_ONLY, ClusterRoleAggregation::create),
                row("flow-schema-controller", CLUSTER_ONLY, FlowSchemaController::create),
                row("admission-policy-status", CLUSTER_ONLY, context -> PolicyStatusController.create(context, kinds)),
                row(
                        "service-account-keys",
                        CLUSTER_ONLY,
                        context -> KeyRotation.create(context, node().cipher(), KeySchedule.from(config))),
                row(
                        "service-account-tokens",
                        CLUSTER_ONLY,
                        context -> TokenSecretController.create(context, node().tokens(), authority(context))),
                row("root-ca-publisher", CLUSTER_ONLY, this::publishers),
                row(
                        "front-proxy-certificate",
                        CLUSTER_ONLY,
                        context -> FrontProxyCertificate.create(context, authority(context), node().cipher())),
                row(
                        "certificate-signer",
                        CLUSTER_ONLY,
                        context -> CertificateSigner.create(context, node().pki()::authority, node().authorizer())),
                row(QUOTAS, CLUSTER_ONLY, context -> QuotaLedger.create(context, kinds, node().lastCharge())),
                row("event-expiry", CLUSTER_ONLY, EventExpiry::create));
    }

    private static SingletonSpec row(String name, Scope scope, Function<Controller.Context, Behavior<?>> behavior) {
        return new SingletonSpec(name, scope, true, behavior);
    }

    private NodeParts node() {
        return Objects.requireNonNull(node, "a copy of the cluster cannot run this controller");
    }

    private Behavior<?> endpoints(Controller.Context context) {
        return EndpointsController.create(
                config.getInt("troupe.api.port"), node == null ? null : node.activeNode(), context);
    }

    /** The recorder is a child, because a new singleton would need a gate for older control nodes (ADR 101). */
    private Behavior<?> binder(Controller.Context context) {
        if (node == null) {
            return PersistentVolumeBinder.create(context);
        }
        KeepSettings keep = KeepSettings.from(config);
        String name = config.getString("troupe.machine.name");
        Behavior<?> recorder = Behaviors.supervise(KeepTimesRecorder.create(context, keep, name))
                .onFailure(BackOff.DEFAULT.restart());
        return Behaviors.<ReconcileLoop.Message>setup(actor -> {
            actor.spawn(recorder, "keep-times");
            return PersistentVolumeBinder.create(context, keep.volumes(), name);
        });
    }

    private Behavior<?> volumeBackups(Controller.Context context) {
        Path data = Path.of(config.getString("troupe.machine.data"));
        return VolumeBackupController.create(context, RestoredCluster.revision(data));
    }

    /** The publishers of the root certificate and of trust bundles share one singleton. */
    private Behavior<?> publishers(Controller.Context context) {
        Behavior<?> bundles = Behaviors.supervise(
                        TrustBundlePublisher.create(context, authority(context), node().cipher()))
                .onFailure(BackOff.DEFAULT.restart());
        return Behaviors.<ReconcileLoop.Message>setup(actor -> {
            actor.spawn(bundles, "trust-bundles");
            return RootCaPublisher.create(context, authority(context));
        });
    }

    private Supplier<String> authority(Controller.Context context) {
        return () -> CaRotationAgent.published(node().pki().trusted(), context.feed())
                .pem();
    }
}
