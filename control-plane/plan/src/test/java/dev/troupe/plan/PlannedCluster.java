package dev.troupe.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.StopAfter;
import dev.troupe.api.codec.ManifestDocument;
import dev.troupe.authorization.Authorizer;
import dev.troupe.controllermanager.ServiceNetworkConfig;
import dev.troupe.plan.copy.ClusterCopy;
import dev.troupe.plan.copy.CopyLimits;
import dev.troupe.plan.copy.CopyParts;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.node.ClusterVersion;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.simulation.Planner;
import dev.troupe.rbac.RbacIndex;
import dev.troupe.scheduler.SchedulerSettings;
import dev.troupe.testkit.InMemoryCluster;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster for plans, of three nodes by default. It is a copy itself, so its objects are those that real controllers have made. */
final class PlannedCluster implements AutoCloseable {
    static final UserInfo ADMIN = new UserInfo("admin", List.of(UserInfo.MASTERS));

    private static final Config CONFIG = ConfigFactory.load();
    private static final CopyLimits LIMITS = new CopyLimits(Duration.ofMinutes(10), 5_000, Long.MAX_VALUE);
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final ClusterCopy cluster;
    private final Authorizer authorizer;

    PlannedCluster() {
        this(3);
    }

    PlannedCluster(int nodes) {
        InMemoryCluster empty = new InMemoryCluster(InstantSource.system());
        objects(
                        "{apiVersion: networking.k8s.io/v1, kind: ServiceCIDR, metadata: {name: kubernetes}, spec: {cidrs: [%s]}}"
                                .formatted(ServiceNetworkConfig.from(CONFIG)
                                        .network()
                                        .services()))
                .forEach(empty::create);
        Authorizer nobody = new Authorizer(Set.of(), empty, new RbacIndex(empty));
        this.cluster =
                new ClusterCopy(parts(empty, Kinds.builtIn(), nobody, InstantSource.system()), LIMITS, _ -> false);
        this.authorizer = new Authorizer(Set.of(UserInfo.MASTERS), cluster.feed(), new RbacIndex(cluster.feed()));
        create("{apiVersion: v1, kind: Namespace, metadata: {name: shop}}");
        for (int i = 1; i <= nodes; i++) {
            create("""
                    apiVersion: v1
                    kind: Node
                    metadata: {name: node-%1$d, labels: {kubernetes.io/hostname: node-%1$d}}
                    status:
                      allocatable: {cpu: "4", memory: 8Gi, pods: "110"}
                      nodeInfo: {kubeletVersion: v1.36.0+troupe}
                      declaredFeatures: %2$s
                      conditions: [{type: Ready, status: "True"}]
                    """.formatted(i, ClusterVersion.NODE_FEATURES));
        }
    }

    private static CopyParts parts(ChangeFeed feed, Kinds kinds, Authorizer authorizer, InstantSource clock) {
        StopAfter stopAfter = SchedulerSettings.from(CONFIG).stopAfter();
        return CopyParts.of(CONFIG, feed, kinds, authorizer, stopAfter, clock);
    }

    /** A Deployment in the namespace shop, with further fields of its spec and of its pods' spec. */
    static String deployment(String name, int replicas, String cpu, String spec, String podSpec) {
        return """
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: %1$s}
                spec:
                  replicas: %2$d
                  selector: {matchLabels: {app: %1$s}}
                  %4$s
                  template:
                    metadata: {labels: {app: %1$s}}
                    spec:
                      containers: [{name: c, image: one, resources: {requests: {cpu: "%3$s"}}}]
                      %5$s
                """.formatted(name, replicas, cpu, spec, podSpec);
    }

    static String service(String name, String app) {
        return "---\n{apiVersion: v1, kind: Service, metadata: {name: %s}, spec: {selector: {app: %s}, ports: [{port: 80}]}}\n"
                .formatted(name, app);
    }

    private static List<ObjectNode> objects(String yaml) {
        return ManifestDocument.parse("test", yaml.getBytes(StandardCharsets.UTF_8)).stream()
                .map(ManifestDocument::object)
                .toList();
    }

    /** Creates objects as kubectl apply does, in the namespace shop unless they name another. */
    void create(String yaml) {
        for (ObjectNode object : objects(yaml)) {
            KindDefinition kind = cluster.kinds().all().stream()
                    .filter(each -> each.kind().equals(Json.text(object, "kind")))
                    .findFirst()
                    .orElseThrow();
            ObjectNode metadata = Json.child(object, "metadata");
            if (kind.namespaced() && !metadata.has("namespace")) {
                metadata.put("namespace", "shop");
            }
            ResourceKey key = kind.key(Json.text(metadata, "namespace"), Json.text(metadata, "name"));
            WriteOptions options = WriteOptions.internal(ADMIN, "kubectl-client-side-apply", cluster.now());
            cluster.write(new WriteRequest.Create(key, object, options)).join();
        }
        cluster.settle();
    }

    /** Applies a merge patch. */
    void patch(ResourceKey key, String json) {
        WriteOptions options = WriteOptions.internal(ADMIN, "kubectl-patch", cluster.now());
        cluster.write(new WriteRequest.Patch(
                        key, "", WriteRequest.PatchType.MERGE, json.getBytes(StandardCharsets.UTF_8), options))
                .join();
        cluster.settle();
    }

    List<StoredObject> list(String resource) {
        return cluster.feed().list(FeedFilter.of(resource)).objects();
    }

    Planner planner(CopyLimits limits) {
        return new ClusterPlanner(
                parts(cluster.feed(), cluster.kinds(), authorizer, cluster::now), limits, authorizer, () -> true);
    }

    static ObjectNode applying(String yaml) {
        ObjectNode request = Json.object().put("namespace", "shop");
        request.putArray("objects").addAll(objects(yaml));
        return request;
    }

    /** @param what {@code drain} or {@code lose} */
    static ObjectNode ofNodes(String what, String... nodes) {
        ObjectNode request = Json.object();
        List.of(nodes).forEach(request.putArray(what)::add);
        return request;
    }

    JsonNode plan(String yaml) {
        return plan(applying(yaml), ADMIN);
    }

    /** Also checks that the cluster stays as it is. */
    JsonNode plan(ObjectNode request, UserInfo caller) {
        long head = cluster.feed().head();
        JsonNode report = planner(LIMITS)
                .plan(Json.write(request), caller)
                .toCompletableFuture()
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
        assertThat(cluster.feed().head()).isEqualTo(head);
        return report;
    }

    /** The workloads, as {@code web restart=2 start=0 stop=0}. */
    static List<String> pods(JsonNode report) {
        return report.path("workloads")
                .valueStream()
                .map(entry -> "%s restart=%s start=%s stop=%s"
                        .formatted(
                                entry.path("name").asText("hidden"),
                                entry.get("restart"),
                                entry.get("start"),
                                entry.get("stop")))
                .toList();
    }

    /** Problems and warnings, as {@code no-node web}. */
    static List<String> findings(JsonNode report) {
        return all(report).map(PlannedCluster::title).toList();
    }

    static String message(JsonNode report, String finding) {
        return all(report)
                .filter(entry -> title(entry).equals(finding))
                .map(entry -> Json.text(entry, "message"))
                .collect(Collectors.joining("\n"));
    }

    private static Stream<JsonNode> all(JsonNode report) {
        return Stream.concat(
                report.path("problems").valueStream(), report.path("warnings").valueStream());
    }

    private static String title(JsonNode finding) {
        return Json.text(finding, "type") + ' ' + finding.path("name").asText("hidden");
    }

    @Override
    public void close() {
        cluster.close();
    }
}
