package dev.troupe.multijvm.extremes;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ApiPaths;
import dev.troupe.multijvm.Api;
import dev.troupe.multijvm.SeveralNodes;
import dev.troupe.multijvm.extremes.ObjectTrial.Created;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The objects of one seed, in a namespace of their own: one of each kind. */
final class Round {
    /** They come last, because they rightly make the cluster refuse other objects. */
    private static final Set<String> RESTRICTING = Set.of("LimitRange", "ResourceQuota");

    /** Pod Security keeps the pods away from the host, and the quota bounds what a huge number of replicas starts. */
    private static final String NAMESPACE = """
            apiVersion: v1
            kind: Namespace
            metadata: {name: %1$s, labels: {pod-security.kubernetes.io/enforce: baseline}}
            ---
            apiVersion: v1
            kind: ResourceQuota
            metadata: {name: bounds, namespace: %1$s}
            spec: {hard: {pods: "8", persistentvolumeclaims: "8"}}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: tenant, namespace: %1$s}
            roleRef: {kind: ClusterRole, name: admin}
            subjects: [{kind: User, name: tenant}]
            """;

    /** For the Bindings. */
    private static final String UNBOUND_POD = """
            {"metadata":{"name":"unbound"},"spec":{"schedulerName":"none","containers":[{"name":"a","image":"a.invalid/a"}]}}""";

    private final ExtremesCluster cluster;
    private final long seed;
    private final Queue<Created> created = new ConcurrentLinkedQueue<>();

    Round(ExtremesCluster cluster, long seed) {
        this.cluster = cluster;
        this.seed = seed;
    }

    String namespace() {
        return "seed-" + Long.toUnsignedString(seed);
    }

    List<Created> created() {
        return List.copyOf(created);
    }

    /** Each control node gets the requests of one client. */
    void send(List<ServedKind> kinds, BaseObjects bases, Tally tally, Findings findings) {
        cluster.kubectl().apply(NAMESPACE.formatted(namespace()));
        SeveralNodes.create(cluster.tenant(), ApiPaths.collection("pods", namespace()), UNBOUND_POD);
        List<ServedKind> ordered = new ArrayList<>(kinds);
        Collections.shuffle(ordered, new Random(seed));
        ordered.sort(Comparator.comparing(kind -> RESTRICTING.contains(kind.kind())));
        Queue<ServedKind> waiting = new ConcurrentLinkedQueue<>();
        for (ServedKind kind : ordered) {
            if (kind.kind().equals("Pod")) { // before workloads can use up the quota
                send(kind, cluster.controlAddresses().getFirst(), bases, tally, findings);
            } else {
                waiting.add(kind);
            }
        }
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (String address : cluster.controlAddresses()) {
                clients.execute(() -> {
                    for (ServedKind kind = waiting.poll(); kind != null; kind = waiting.poll()) {
                        send(kind, address, bases, tally, findings);
                    }
                });
            }
        }
    }

    private void send(ServedKind kind, String address, BaseObjects bases, Tally tally, Findings findings) {
        String origin = "-Dtroupe.random.seed=%d -Dtroupe.extremes.kind=%s".formatted(seed, kind);
        Api administrator = cluster.administrator().at(address);
        Api user = kind.namespaced() ? cluster.tenant().at(address) : administrator;
        Sender sender = new Sender(user, administrator, findings, origin);
        Random random = new Random(
                new Random(seed).nextLong() + 1_000_003L * kind.toString().hashCode());
        findings.check(
                origin,
                () -> new ObjectTrial(kind, namespace(), bases, sender, tally, random)
                        .run()
                        .ifPresent(created::add));
    }

    /** Whatever was accepted can be deleted too. */
    void remove(List<ServedKind> kinds) {
        Api api = cluster.administrator();
        created.stream().filter(object -> !object.kind().namespaced()).forEach(object -> forceOut(object.path()));
        String path = ApiPaths.object("namespaces", namespace());
        api.delete(path);
        List<String> left = new ArrayList<>();
        await().atMost(SeveralNodes.TIMEOUT).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            if (api.get(path).code() != 404) {
                left.clear();
                kinds.stream()
                        .filter(kind -> kind.namespaced() && kind.isStored())
                        .forEach(kind -> left.addAll(forceOutAll(kind.collection(namespace()))));
                throw new AssertionError("the namespace stays, with " + left);
            }
        });
    }

    private List<String> forceOutAll(String collection) {
        List<String> results = new ArrayList<>();
        for (JsonNode item :
                Bodies.read(cluster.administrator().get(collection).body()).path("items")) {
            results.add(forceOut(
                    collection + '/' + ApiPaths.encode(item.at("/metadata/name").asText())));
        }
        return results;
    }

    private String forceOut(String path) {
        Api api = cluster.administrator();
        int deleted = api.delete(path + "?gracePeriodSeconds=0&propagationPolicy=Background")
                .code();
        Api.Answer released = api.patch("merge-patch", path, "{\"metadata\":{\"finalizers\":null}}");
        return path + ": " + deleted + ", " + (Sender.isSuccess(released) ? released.code() : released.body());
    }
}
