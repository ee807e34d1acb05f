package dev.troupe.server;

import dev.troupe.certificates.rotation.CaRotationAgent;

import com.typesafe.config.Config;
import dev.troupe.admission.policy.PolicyStatusController;
import dev.troupe.api.Failures;
import dev.troupe.api.Kinds;
import dev.troupe.api.Resources;
import dev.troupe.apiserver.aggregation.FrontProxyCertificate;
import dev.troupe.apiserver.eviction.EvictionClient;
import dev.troupe.certificates.CertificateSigner;
import dev.troupe.cluster.membership.ClusterFormation;
import dev.troupe.cluster.membership.LivenessInterceptor;
import dev.troupe.cluster.nodelifecycle.TerminatedPods;
import dev.troupe.pki.Pki;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.history.KeepTimes;
import dev.troupe.protocol.network.NetworkPart;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.time.BackOff;
import dev.troupe.resource.ControllerActivator;
import dev.troupe.resource.custom.DefinitionController;
import dev.troupe.resource.event.EventExpiry;
import dev.troupe.resource.flowcontrol.FlowSchemaController;
import dev.troupe.resource.ownership.GarbageCollector;
import dev.troupe.resource.quota.QuotaCharges;
import dev.troupe.resource.quota.QuotaLedger;
import dev.troupe.resource.rbac.ClusterRoleAggregation;
import dev.troupe.scheduler.Rebalancer;
import dev.troupe.scheduler.Scheduler;
import dev.troupe.scheduler.SchedulerSettings;
import dev.troupe.scheduler.TaintEviction;
import dev.troupe.server.network.NetworkSwitches;
import dev.troupe.server.settings.ServiceNetworkConfig;
import dev.troupe.service.allocator.ServiceAllocationRepairer;
import dev.troupe.service.allocator.ServiceCidrController;
import dev.troupe.service.bgp.BgpPeerStatusController;
import dev.troupe.service.endpoints.EndpointsController;
import dev.troupe.service.gateway.GatewayController;
import dev.troupe.service.ingress.IngressStatusController;
import dev.troupe.service.loadbalancer.LoadBalancerIpController;
import dev.troupe.serviceaccount.KeyRotation;
import dev.troupe.serviceaccount.KeySchedule;
import dev.troupe.serviceaccount.RootCaPublisher;
import dev.troupe.serviceaccount.TokenSecretController;
import dev.troupe.storage.binder.EphemeralVolumeController;
import dev.troupe.storage.binder.PersistentVolumeBinder;
import dev.troupe.storage.binder.VolumeAttachmentController;
import dev.troupe.storage.binder.VolumeProtection;
import dev.troupe.workload.claim.DeviceTaintEviction;
import dev.troupe.workload.claim.ResourceClaimController;
import dev.troupe.workload.job.OrphanedJobPods;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.ClusterSingletonSettings;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.pattern.StatusReply;

/** The services that run once in a cluster. */
final class ClusterSingletons {
    /** Names of checks in the first release, which monitoring may still use, and their current names. */
    static final Map<String, String> FORMER_NAMES = Map.of(
            "endpoints-keeper", "endpoints-controller",
            "ingress-keeper", "ingress-status-controller",
            "claim-keeper", "service-ip-repair-controller",
            "balancer-keeper", "load-balancer-controller",
            "controller-waker", "controller-activator");

    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(2);
    private static final Executor AFTER_A_PAUSE = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS);

    private final ActorSystem<?> system;
    private final Map<String, ActorRef<Object>> services = new LinkedHashMap<>();

    private final boolean newCluster;

    private ClusterSingletons(ActorSystem<?> system, ChangeFeed feed) {
        this.system = system;
        this.newCluster =
                feed.list(FeedFilter.of(Resources.NAMESPACES)).objects().isEmpty();
    }

    /** Starts the services, which run on the oldest control node; this node must be a member. */
    static ClusterSingletons start(ActorSystem<?> system, Config config, ObjectLayer layer, Pki pki) {
        Controller.Context parts = layer.controllers();
        Kinds kinds = layer.kinds();
        AccessControl control = layer.access();
        QuotaCharges quotas = layer.quotas();
        ChangeFeed feed = parts.feed();
        EventRecorder events = parts.events();
        InstantSource clock = parts.clock();
        ClusterSingletons started = new ClusterSingletons(system, feed);
        started.once(
                "scheduler", Scheduler.create(SchedulerSettings.from(config), parts.objects(), feed, events, clock));
        started.once("taint-eviction", TaintEviction.create(parts));
        started.once("garbage-collector", GarbageCollector.create(parts, kinds));
        started.once("custom-resource-definitions", DefinitionController.create(parts));
        started.once("job-pod-finalizers", OrphanedJobPods.create(parts));
        started.once("terminated-pods", TerminatedPods.create(parts, config));
        started.once(
                "persistent-volume-binder",
                PersistentVolumeBinder.create(
                        parts,
                        isDefault(config, KeepTimes.VOLUMES) ? null : config.getDuration(KeepTimes.VOLUMES),
                        config.getString("troupe.machine.name")));
        started.once("volume-attachment", VolumeAttachmentController.create(parts));
        started.once("ephemeral-volume", EphemeralVolumeController.create(parts));
        started.once("volume-protection", VolumeProtection.create(parts));
        started.once("clusterrole-aggregation", ClusterRoleAggregation.create(parts));
        started.once("flow-schema-controller", FlowSchemaController.create(parts));
        started.once("admission-policy-status", PolicyStatusController.create(parts, kinds));
        Supplier<String> authority =
                () -> CaRotationAgent.published(pki.trusted(), feed).pem();
        started.once("service-account-keys", KeyRotation.create(parts, control.cipher(), KeySchedule.from(config)));
        started.once(
                "service-account-tokens",
                TokenSecretController.create(parts, control.accounts().issuer(), authority));
        started.once("root-ca-publisher", RootCaPublisher.create(parts, authority));
        started.once("front-proxy-certificate", FrontProxyCertificate.create(parts, authority, control.cipher()));
        started.once("certificate-signer", CertificateSigner.create(parts, pki::authority, control.authorizer()));
        quotas.connect(started.once(
                "resource-quota", QuotaLedger.create(parts, kinds, () -> started.lastCharge(quotas, clock))));
        started.once("event-expiry", EventExpiry.create(parts));
        started.once(
                "controller-activator",
                ControllerActivator.create(layer.entities(), feed, KindRegistry.controlled(kinds)));
        ServiceNetworkConfig ranges = ServiceNetworkConfig.from(config);
        started.once("endpoints-controller", EndpointsController.create(config.getInt("troupe.api.port"), parts));
        started.once("service-ip-repair-controller", ServiceAllocationRepairer.create(ranges.nodePorts(), parts));
        started.switchable(NetworkSwitches.from(config), ranges, parts);
        // No checks in /readyz: they would fail while the oldest node still runs a version without these.
        started.spawn("service-cidrs", ServiceCidrController.create(ranges.clusterIps(parts::feed), parts));
        started.spawn("resource-claims", ResourceClaimController.create(parts));
        started.spawn("device-taint-eviction", DeviceTaintEviction.create(parts));
        if (config.getBoolean(Rebalancer.ENABLED)) {
            // No check in /readyz: it would fail while the oldest node still runs without the setting.
            ObjectClient evictions = new EvictionClient(layer.objects(), feed);
            started.spawn(
                    "rebalancer", Rebalancer.create(layer.componentAuthorizer().context(evictions, events), config));
        }
        return started;
    }

    /** A controller that is switched off has no check in /readyz. */
    private void switchable(NetworkSwitches switches, ServiceNetworkConfig ranges, Controller.Context parts) {
        if (switches.enabled(NetworkPart.INGRESS)) {
            once("ingress-status-controller", IngressStatusController.create(parts));
            // No check: it would fail while the oldest node still runs a version without it.
            spawn("gateway-controller", GatewayController.create(parts));
        }
        if (switches.enabled(NetworkPart.LOAD_BALANCER)) {
            once("load-balancer-controller", LoadBalancerIpController.create(ranges.reserved(), parts));
            spawn("bgp-peer-controller", BgpPeerStatusController.create(parts));
        }
    }

    /** When a former ledger may have charged its last write: only this node's are known. */
    private Instant lastCharge(QuotaCharges own, InstantSource clock) {
        boolean alone = Cluster.get(system).state().members().size() <= 1;
        return alone ? own.last() : clock.instant();
    }

    private <T> ActorRef<Object> once(String name, Behavior<T> behavior) {
        ActorRef<Object> service = spawn(name, behavior);
        services.put(name, service);
        return service;
    }

    private <T> ActorRef<Object> spawn(String name, Behavior<T> behavior) {
        Behavior<Object> lasting =
                Behaviors.supervise(LivenessInterceptor.of(behavior)).onFailure(BackOff.USUAL.restart());
        ClusterSingletonSettings settings =
                ClusterSingletonSettings.create(system).withRole(ClusterFormation.CONTROL_ROLE);
        return ClusterSingleton.get(system)
                .init(SingletonActor.of(lasting, name).withSettings(settings));
    }

    /** A check of each service by name: whether it does its work, wherever it runs. */
    Map<String, Supplier<Optional<String>>> checks() {
        Map<String, Supplier<Optional<String>>> checks = new LinkedHashMap<>();
        services.forEach((name, service) ->
                checks.put(name, () -> NodeHealthChecks.told(trouble(service), "the " + name + " does not answer")));
        return checks;
    }

    /**
     * Completes when the services of a new cluster have made what it needs, such as the key for tokens. At once in an existing
     * cluster, where they may be on their way from a lost node.
     */
    CompletionStage<Void> founded() {
        return CompletableFuture.allOf(services.values().stream()
                .filter(service -> newCluster)
                .map(service -> working(service).toCompletableFuture())
                .toArray(CompletableFuture[]::new));
    }

    private CompletionStage<Void> working(ActorRef<Object> service) {
        return trouble(service)
                .handle((why, silence) -> silence == null && why.isEmpty())
                .thenCompose(works -> works
                        ? CompletableFuture.completedFuture(null)
                        : CompletableFuture.supplyAsync(() -> service, AFTER_A_PAUSE)
                                .thenCompose(this::working));
    }

    private static boolean isDefault(Config config, String setting) {
        return config.getValue(setting).origin().resource() != null;
    }

    /** Completes with "" if the service does its work. */
    private CompletionStage<String> trouble(ActorRef<Object> service) {
        return AskPattern.<Object, StatusReply<Done>>ask(
                        service, LivenessInterceptor.Ping::new, CHECK_TIMEOUT, system.scheduler())
                .thenApply(reply -> reply.isSuccess() ? "" : Failures.text(reply.getError()));
    }
}
