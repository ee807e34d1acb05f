package dev.troupe.history.usage;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.usage.FrameWriter;
import dev.troupe.protocol.usage.Measure;
import dev.troupe.protocol.usage.UsagePoint;
import dev.troupe.protocol.usage.UsageResolution;
import dev.troupe.protocol.usage.UsageSource;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** A server with a node whose usage a test records, and a namespace for each test. */
abstract class UsageFixture {
    static final long MIB = 1 << 20;
    private static final AtomicInteger NAMESPACES = new AtomicInteger();

    static ServerFixture server;
    private static HttpClient stranger;

    final String namespace = "n" + NAMESPACES.incrementAndGet();
    final FrameWriter writer = new FrameWriter(Integer.MAX_VALUE);
    final ByteArrayOutputStream frames = new ByteArrayOutputStream();
    final long base = UsageResolution.floor(Instant.now().getEpochSecond(), 600) - 1200;

    @BeforeAll
    static void start() throws Exception {
        server = new ServerFixture();
        stranger = server.client(null);
        allow("", "paths", "{'nonResourceURLs':['/troupe/*'],'verbs':['get']}");
        create("{'apiVersion':'v1','kind':'Node','metadata':{'name':'here'}}");
        create(
                "{'apiVersion':'v1','kind':'Node','metadata':{'name':'away'},'status':{'conditions':[{'type':'Ready','status':'Unknown'}]}}");
    }

    @AfterAll
    static void stop() {
        stranger.shutdownNow();
        server.close();
    }

    static ObjectNode json(String text) {
        return (ObjectNode) Json.read(text.replace('\'', '"'));
    }

    static StoredObject create(String text) {
        return server.cluster.create(json(text));
    }

    static void allow(String namespace, String name, String rule) {
        String head = "{'apiVersion':'rbac.authorization.k8s.io/v1','kind':'%s','metadata':{'name':'%s'%s},";
        create(head.formatted("ClusterRole", name, "") + "'rules':[" + rule + "]}");
        create((namespace.isEmpty()
                        ? head.formatted("ClusterRoleBinding", name, "")
                        : head.formatted("RoleBinding", name, ",'namespace':'" + namespace + "'"))
                + "'roleRef':{'kind':'ClusterRole','name':'" + name + "'},'subjects':[{'kind':'User','name':'bob'}]}");
    }

    void allow(String verb, String group, String resource, String more) {
        allow(
                namespace,
                namespace + verb + group + resource,
                "{'apiGroups':['%s'],'resources':['%s'],'verbs':['%s']%s}".formatted(group, resource, verb, more));
    }

    /** Returns the second of its creation. */
    long createNamespace() {
        return server.cluster
                .create(ServerFixture.namespace(namespace))
                .metadata()
                .creationTimestamp()
                .getEpochSecond();
    }

    UsageSource source(UsageSource.Type type, String pod, long created, String part, String owner) {
        return new UsageSource(type, namespace, "Pod/" + pod, "u-" + pod, created, part, owner, "Deployment/web");
    }

    UsageSource container(String pod) {
        return source(UsageSource.Type.CONTAINER, pod, 0, "c", "ReplicaSet/web-1");
    }

    static UsagePoint used(long millicores, long mebibytes) {
        return new UsagePoint()
                .add(Measure.MILLIS, 10_000)
                .add(Measure.CPU_MICROS, millicores * 10_000)
                .add(Measure.MEMORY_BYTES, mebibytes * MIB);
    }

    void record(long time, UsageSource source, UsagePoint point) {
        frames.writeBytes(writer.frame(time, 10, Map.of(source, point)));
        server.nodes.frames = frames.toByteArray();
    }

    String path(String object) {
        return "/troupe/usage?namespace=" + namespace + "&object=" + object;
    }

    static JsonNode asBob(String path) throws Exception {
        HttpRequest request = server.request(path)
                .header("Authorization", "Bearer " + ServerFixture.BOB_TOKEN)
                .build();
        return Json.read(
                stranger.send(request, HttpResponse.BodyHandlers.ofString()).body());
    }

    /** Each as {@code METRIC LABELS VALUES}. */
    static List<String> series(JsonNode answer) {
        assertThat(answer.has("series")).as("%s", answer).isTrue();
        return answer.path("series")
                .valueStream()
                .map(each -> Json.text(each, "metric")
                        + ' '
                        + Json.texts(each.path("labels"))
                        + ' '
                        + each.path("points")
                                .valueStream()
                                .map(point -> point.path(1).asText())
                                .toList())
                .toList();
    }

    void recordClaimAndRoute(long time) {
        create("{'apiVersion':'apps/v1','kind':'Deployment','metadata':{'namespace':'" + namespace + "','name':'web'},"
                + "'spec':{'selector':{'matchLabels':{'a':'b'}},'template':{'metadata':{'labels':{'a':'b'}},"
                + "'spec':{'containers':[{'name':'c','image':'i'}]}}}}");
        for (String name : List.of("b", "other")) {
            create("{'apiVersion':'v1','kind':'Service','metadata':{'namespace':'%s','name':'%s'},"
                            .formatted(namespace, name)
                    + "'spec':{'clusterIP':'None','selector':{'a':'" + name + "'}}}");
            record(
                    time,
                    UsageSource.of(UsageSource.Type.ROUTE, namespace, "Ingress/door", namespace + '/' + name),
                    new UsagePoint()
                            .add(Measure.MILLIS, 10_000)
                            .add(Measure.REQUESTS, 50)
                            .add(Measure.ERRORS, 5));
            record(
                    time,
                    source(UsageSource.Type.CLAIM, name, 0, "data", ""),
                    new UsagePoint().add(Measure.VOLUME_BYTES, 7));
        }
    }
}
