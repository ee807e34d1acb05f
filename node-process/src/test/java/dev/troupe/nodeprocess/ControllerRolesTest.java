package dev.troupe.nodeprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.authorization.Authorizer;
import dev.troupe.certificates.CertificateSigner;
import dev.troupe.cluster.bootstrap.DefaultObjects;
import dev.troupe.controllermanager.ServiceNetworkConfig;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.rbac.ComponentAuthorizer;
import dev.troupe.rbac.DefaultRoles;
import dev.troupe.rbac.RbacIndex;
import dev.troupe.resource.rbac.ClusterRoleAggregation;
import dev.troupe.serviceaccount.KeyRotation;
import dev.troupe.serviceaccount.KeySchedule;
import dev.troupe.serviceaccount.RootCaPublisher;
import dev.troupe.serviceaccount.ServiceAccountTokens;
import dev.troupe.serviceaccount.TokenSecretController;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.RecordedEvents;
import dev.troupe.testkit.ReversingCipher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Every controller has a role that allows its writes. {@link InMemoryCluster} enforces the default roles, so the tests of
 * each module prove it for their controllers; this class runs the others.
 */
class ControllerRolesTest {
    private static final Pattern ROW = Pattern.compile("^\\| `?([^|`]+)`? \\| `[a-z-]+` `(\\w+)`", Pattern.MULTILINE);

    /** The roles of each controller, by its class in docs/reference/controllers.md. */
    private static final Map<String, List<String>> ROLES = Map.ofEntries(
            Map.entry("DeploymentReconciler", List.of("system:controller:deployment-controller")),
            Map.entry("ReplicaSetReconciler", List.of("system:controller:replicaset-controller")),
            Map.entry(
                    "NamespaceReconciler",
                    List.of("system:controller:namespace-controller", "system:controller:service-account-controller")),
            Map.entry("Scheduler", List.of("system:kube-scheduler")),
            Map.entry("TaintEviction", List.of("system:controller:taint-eviction-controller")),
            Map.entry("ResourceClaimController", List.of("system:controller:resource-claim-controller")),
            Map.entry("DeviceTaintEviction", List.of("system:controller:device-taint-eviction-controller")),
            Map.entry("Rebalancer", List.of("system:controller:rebalancer")),
            Map.entry("GarbageCollector", List.of("system:controller:generic-garbage-collector")),
            Map.entry("PersistentVolumeBinder", List.of("system:controller:persistent-volume-binder")),
            Map.entry("KeepTimesRecorder", List.of("system:controller:keep-times-recorder")),
            Map.entry("VolumeAttachmentController", List.of("system:controller:attachdetach-controller")),
            Map.entry("VolumeBackupController", List.of("system:controller:volume-backup-controller")),
            Map.entry("SnapshotApiController", List.of("system:controller:snapshot-api-controller")),
            Map.entry("SnapshotController", List.of("system:controller:volume-snapshot-controller")),
            Map.entry("SnapshotScheduleController", List.of("system:controller:snapshot-schedule-controller")),
            Map.entry("VolumeOperationController", List.of("system:controller:volume-operation-controller")),
            Map.entry("EphemeralVolumeController", List.of("system:controller:ephemeral-volume-controller")),
            Map.entry(
                    "VolumeProtection",
                    List.of(
                            "system:controller:pv-protection-controller",
                            "system:controller:pvc-protection-controller",
                            "system:controller:volumeattributesclass-protection-controller")),
            Map.entry("ClusterRoleAggregation", List.of("system:controller:clusterrole-aggregation-controller")),
            Map.entry("DefinitionController", List.of("system:controller:custom-resource-definition-controller")),
            Map.entry("FlowSchemaController", List.of("system:controller:flow-schema-controller")),
            Map.entry(
                    "PolicyStatusController", List.of("system:controller:validatingadmissionpolicy-status-controller")),
            Map.entry("FrontProxyCertificate", List.of("system:controller:front-proxy-controller")),
            Map.entry("RootCaPublisher", List.of("system:controller:root-ca-cert-publisher")),
            Map.entry(
                    "TrustBundlePublisher",
                    List.of(
                            "system:controller:kube-apiserver-serving-clustertrustbundle-publisher",
                            "system:controller:pod-certificate-signer")),
            Map.entry(
                    "PodCertificateReconciler",
                    List.of(
                            "system:controller:pod-certificate-signer",
                            "system:controller:podcertificaterequestcleaner")),
            Map.entry("KeyRotation", List.of("system:controller:service-account-key-controller")),
            Map.entry("TokenSecretController", List.of("system:controller:tokens-controller")),
            Map.entry("CertificateSigner", List.of("system:controller:certificate-controller")),
            Map.entry("EventExpiry", List.of("system:controller:event-expiry-controller")),
            Map.entry("ControllerActivator", List.of()),
            Map.entry("QuotaLedger", List.of("system:controller:resourcequota-controller")),
            Map.entry("DisruptionBudgetReconciler", List.of("system:controller:disruption-controller")),
            Map.entry("AutoscalerReconciler", List.of("system:controller:horizontal-pod-autoscaler")),
            Map.entry("ReplicationManager", List.of("system:controller:replication-controller")),
            Map.entry("DaemonSetReconciler", List.of("system:controller:daemon-set-controller")),
            Map.entry("StatefulSetReconciler", List.of("system:controller:statefulset-controller")),
            Map.entry("StorageMigrationReconciler", List.of("system:controller:storage-version-migrator-controller")),
            Map.entry("JobReconciler", List.of("system:controller:job-controller")),
            Map.entry("OrphanedJobPods", List.of("system:controller:job-controller")),
            Map.entry("CronJobReconciler", List.of("system:controller:cronjob-controller")),
            Map.entry(
                    "EndpointsController",
                    List.of("system:controller:endpoint-controller", "system:controller:endpointslice-controller")),
            Map.entry("IngressStatusController", List.of("system:controller:ingress-status-controller")),
            Map.entry("IngressCertificateController", List.of("system:controller:ingress-certificate-controller")),
            Map.entry("GatewayController", List.of("system:controller:gateway-controller")),
            Map.entry("NodeProxy", List.of("system:node")),
            Map.entry("ServiceAllocationRepairer", List.of("system:controller:service-ip-repair-controller")),
            Map.entry("ServiceCidrController", List.of("system:controller:service-cidrs-controller")),
            Map.entry("RolloutGuard", List.of("system:controller:rollout-guard")),
            Map.entry("DnsRulesController", List.of("system:controller:dns-rules-controller")),
            Map.entry("BgpPeerStatusController", List.of("system:controller:bgp-peer-controller")),
            Map.entry("BgpSpeaker", List.of("system:node")),
            Map.entry("LoadBalancerIpController", List.of("system:controller:service-controller")),
            Map.entry("NodeLifecycleController", List.of("system:controller:node-controller")),
            Map.entry("LostNodePods", List.of("system:controller:pod-garbage-collector")),
            Map.entry("TerminatedPods", List.of("system:controller:pod-garbage-collector")),
            Map.entry("NodeAgent", List.of("system:node")),
            Map.entry("StaticPods", List.of("system:node")),
            Map.entry("DevicePlugins", List.of("system:node")),
            Map.entry("DynamicResources", List.of("system:node")),
            Map.entry("Encryption", List.of("system:node")),
            // These write events only, as the recorder.
            Map.entry("ServiceProxy", List.of("system:controller:event-recorder")),
            Map.entry("NetworkPolicyAgent", List.of("system:controller:event-recorder")),
            Map.entry("Overlay", List.of()),
            Map.entry("LocalVolumeUpkeep", List.of("system:node")),
            Map.entry("PoolReports", List.of("system:node")),
            Map.entry("NodeCopies", List.of("system:node")),
            Map.entry("ApiVirtualIp", List.of()),
            Map.entry("EntityLease", List.of()),
            // These write with the rights of their server.
            Map.entry("AddOns", List.of()),
            Map.entry("Backups", List.of()),
            Map.entry("Upkeep", List.of()),
            Map.entry("EndpointAgent", List.of()),
            Map.entry("CaRotationAgent", List.of()),
            Map.entry("ApiServiceChecks", List.of()),
            Map.entry("PortCondition", List.of()));

    private final ManualClock clock = new ManualClock();
    private final InMemoryCluster cluster = new InMemoryCluster(clock);
    private final Controller.Context context = new Controller.Context(cluster, cluster, new RecordedEvents(), clock);
    private final ActorSystem<Void> system = ActorSystem.create(
            Behaviors.empty(),
            "roles",
            ConfigFactory.parseString("pekko.actor.provider = local").withFallback(ConfigFactory.load()));

    @AfterEach
    void stop() {
        system.terminate();
    }

    private void run(Behavior<?> controller, String name) {
        system.systemActorOf(controller, name, Props.empty());
    }

    private static ObjectNode object(String apiVersion, String kind, String namespace, String name) {
        ObjectNode object = Json.object().put("apiVersion", apiVersion).put("kind", kind);
        ObjectNode metadata = object.putObject("metadata").put("name", name);
        if (!namespace.isEmpty()) {
            metadata.put("namespace", namespace);
        }
        return object;
    }

    @Test
    void everyControllerOfTheManualHasARole() throws IOException {
        String table = Files.readString(Path.of("../docs/reference/controllers.md"));
        Set<String> controllers =
                ROW.matcher(table).results().map(row -> row.group(2)).collect(Collectors.toCollection(TreeSet::new));
        assertThat(controllers).isEqualTo(new TreeSet<>(ROLES.keySet()));
        Set<String> roles = DefaultRoles.all().keySet().stream()
                .filter(key -> key.resource().equals(Resources.CLUSTER_ROLES))
                .map(ResourceKey::name)
                .collect(Collectors.toSet());
        ROLES.forEach((controller, own) -> assertThat(roles).as(controller).containsAll(own));
    }

    /** As {@link ControlNodeStart}: controllers run before the first node has written the roles. */
    @Test
    void controllersWorkBeforeAndAfterTheRolesExist() {
        ComponentAuthorizer access = new ComponentAuthorizer(new RbacIndex(cluster), cluster, clock);
        run(RootCaPublisher.create(access.context(cluster, new RecordedEvents()), () -> "PEM"), "early");
        cluster.create(object("v1", "Namespace", "", "early"));
        await().until(() -> cluster.find(new ResourceKey(Resources.CONFIG_MAPS, "early", "kube-root-ca.crt"))
                .isPresent());
        assertThat(cluster.committed(Resources.CLUSTER_ROLES)).isEmpty();

        DefaultObjects.create(
                        cluster,
                        cluster,
                        ServiceNetworkConfig.from(ConfigFactory.load()).defaultAddresses(),
                        Set.of(),
                        clock)
                .toCompletableFuture()
                .join();
        access.rolesExist();

        cluster.create(object("v1", "Namespace", "", "late"));
        await().until(() -> cluster.find(new ResourceKey(Resources.CONFIG_MAPS, "late", "kube-root-ca.crt"))
                .isPresent());
    }

    @Test
    void publishesTheCertificateInNamespaces() {
        cluster.create(object("v1", "Namespace", "", "shop"));
        run(RootCaPublisher.create(context, () -> "PEM"), "root-ca");
        ResourceKey key = new ResourceKey(Resources.CONFIG_MAPS, "shop", "kube-root-ca.crt");
        await().until(() -> cluster.find(key).isPresent());
        cluster.edit(key, map -> Json.child(map, "data").put("ca.crt", "other"));
        await().untilAsserted(() -> assertThat(
                        cluster.existing(key).tree().at("/data/ca.crt").asText())
                .isEqualTo("PEM"));
    }

    @Test
    void makesKeysAndTokens() {
        run(KeyRotation.create(context, ReversingCipher.INSTANCE, KeySchedule.from(ConfigFactory.load())), "keys");
        ResourceKey keys = new ResourceKey(Resources.SECRETS, "kube-system", "troupe-service-account-keys");
        await().until(() -> cluster.find(keys).isPresent());
        cluster.create(object("v1", "ServiceAccount", "shop", "app"));
        ObjectNode secret = object("v1", "Secret", "shop", "token").put("type", "kubernetes.io/service-account-token");
        Json.child(Json.child(secret, "metadata"), "annotations").put("kubernetes.io/service-account.name", "app");
        cluster.create(secret);
        run(
                TokenSecretController.create(
                        context,
                        ServiceAccountTokens.of("test", cluster, ReversingCipher.INSTANCE, clock)
                                .issuer(),
                        () -> "PEM"),
                "tokens");
        ResourceKey key = new ResourceKey(Resources.SECRETS, "shop", "token");
        await().until(() -> cluster.existing(key).tree().path("data").has("token"));
        cluster.delete(new ResourceKey(Resources.SERVICE_ACCOUNTS, "shop", "app"));
        await().until(() -> cluster.find(key).isEmpty());
    }

    @Test
    void combinesRoles() {
        DefaultRoles.all().values().forEach(cluster::create);
        run(ClusterRoleAggregation.create(context), "aggregation");
        ObjectNode more = object("rbac.authorization.k8s.io/v1", "ClusterRole", "", "more");
        Json.child(Json.child(more, "metadata"), "labels").put("rbac.authorization.k8s.io/aggregate-to-view", "true");
        more.set("rules", Json.read("[{\"apiGroups\":[\"x\"],\"resources\":[\"things\"],\"verbs\":[\"get\"]}]"));
        cluster.create(more);
        await().until(() -> cluster.existing(ResourceKey.clusterScoped(Resources.CLUSTER_ROLES, "view"))
                .tree()
                .path("rules")
                .toString()
                .contains("things"));
    }

    @Test
    void answersCertificateRequests() {
        run(
                CertificateSigner.create(
                        context,
                        () -> CertificateAuthority.create("test", clock.instant()),
                        new Authorizer(Set.of(), cluster, new RbacIndex(cluster))),
                "signer");
        ObjectNode request = object("certificates.k8s.io/v1", "CertificateSigningRequest", "", "alice");
        request.putObject("spec").put("signerName", CertificateSigner.CLIENTS);
        request.putObject("status")
                .putArray("conditions")
                .addObject()
                .put("type", "Approved")
                .put("status", "True");
        cluster.put(request);
        await().untilAsserted(() -> assertThat(
                        cluster.existing(ResourceKey.clusterScoped(Resources.CERTIFICATE_SIGNING_REQUESTS, "alice"))
                                .tree()
                                .path("status")
                                .toString())
                .contains("SignerValidationFailure"));
    }
}
