package dev.troupe.multijvm.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cli.local.JvmOptions;
import dev.troupe.multijvm.Api;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.OwnCluster;
import dev.troupe.multijvm.SeveralNodes;
import dev.troupe.multijvm.Watching;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** One client writes objects of the most expensive shapes to three control nodes with the heap of the smallest machine. */
@OwnCluster
@Tag("long")
@Isolated("it compares response times")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class ITLargeObjects {
    private static final String WIDGETS = "/apis/large.example.com/v1/namespaces/default/widgets";
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String OTHER_MAPS = "/api/v1/namespaces/kube-public/configmaps";
    private static final String PODS = "/api/v1/namespaces/default/pods";
    private static final int AT_ONCE = 6;

    /** How many times its slowest write beside small objects another client may wait beside large ones. */
    private static final int TOLERATED_FACTOR = 5;

    private final SoftAssertions softly = new SoftAssertions();
    private final AtomicLong slowestNanos = new AtomicLong();
    private final AtomicLong otherWrites = new AtomicLong();

    @Test
    void theLeaderKeepsItsLeadAndAnotherClientItsAnswers() throws Exception {
        System.setProperty(JvmOptions.HEAP, "425");
        try (ClusterUnderTest cluster = ClusterUnderTest.start(3);
                ScheduledExecutorService other = Executors.newSingleThreadScheduledExecutor()) {
            Api api = Api.of(cluster.kubeconfig(), Duration.ofMinutes(1));
            List<Api> nodes = cluster.nodeAddresses().stream().map(api::at).toList();
            defineWidgets(nodes);
            List<Api> ofOther =
                    cluster.nodeAddresses().stream().map(cluster.api()::at).toList();
            other.scheduleWithFixedDelay(() -> ofOther.forEach(this::writeSmall), 0, 100, TimeUnit.MILLISECONDS);

            writeShapes(nodes, "warm-up", 100, other);
            Duration baseline = writeShapes(nodes, "small", 100, other);
            long term = term(api);
            Duration slowest = writeShapes(nodes, "large", 1, other);
            other.shutdown();

            softly.assertThat(term(api)).as("the term").isEqualTo(term);
            softly.assertThat(slowest)
                    .as("the other client's slowest write")
                    .isLessThan(baseline.multipliedBy(TOLERATED_FACTOR));
            refuseOversized(nodes.getLast());
        } finally {
            System.clearProperty(JvmOptions.HEAP);
        }
        softly.assertAll();
    }

    /** Returns the slowest write of the other client meanwhile. */
    private Duration writeShapes(List<Api> nodes, String name, int divisor, ExecutorService other) throws Exception {
        slowestNanos.set(0);
        otherWrites.set(0);
        List<Shape> shapes = List.of(
                widget(name + "-text", "{\"a\":\"" + noise(1_400_000 / divisor) + "\"}"),
                widget(name + "-keys", "{" + repeat("\"k#\":0", 50_000 / divisor) + "}"),
                widget(name + "-items", "{\"a\":[" + repeat("{}", 190_000 / divisor) + "]}"),
                new Shape(
                        MAPS,
                        "v1",
                        "ConfigMap",
                        name,
                        "\"labels\":{" + repeat("\"l#\":\"\"", 50_000 / divisor) + "}},\"data\":{}"),
                pod(
                        name + "-variables",
                        "\"env\":[" + repeat("{\"name\":\"E#\",\"value\":\"v\"}", 10_000 / divisor) + "]"),
                pod(name + "-ports", "\"ports\":[" + repeat("{\"containerPort\":#}", 8_000 / divisor) + "]"));
        // The trees of the other shapes would pause this JVM, and with it the other client.
        List<Watching> watches = new ArrayList<>();
        for (Api node : nodes) {
            watches.add(Watching.open(node, WIDGETS + "?watch=true&fieldSelector=metadata.name%3D" + name + "-text"));
        }
        IntStream.range(0, shapes.size())
                .boxed()
                .gather(Gatherers.mapConcurrent(AT_ONCE, i -> {
                    writeInEveryWay(nodes.get(i % nodes.size()), shapes.get(i));
                    return i;
                }))
                .forEach(_ -> {});
        for (Watching watch : watches) {
            watch.await("DELETED", name + "-text");
            watch.close();
        }
        other.submit(() -> {}).get(); // its one thread ends the write that is under way
        softly.assertThat(otherWrites.get()).as("the other client's writes").isGreaterThanOrEqualTo(nodes.size());
        Duration slowest = Duration.ofNanos(slowestNanos.get());
        System.out.printf(
                "ITLargeObjects: beside %s objects, the slowest write took %d ms%n", name, slowest.toMillis());
        return slowest;
    }

    /** @param rest the further fields of the metadata, its closing brace, and the other fields of the object */
    private record Shape(String collection, String apiVersion, String kind, String name, String rest) {
        String json() {
            return "{\"apiVersion\":\"%s\",\"kind\":\"%s\",\"metadata\":{\"name\":\"%s\",%s}"
                    .formatted(apiVersion, kind, name, rest);
        }
    }

    private static Shape widget(String name, String spec) {
        return new Shape(WIDGETS, "large.example.com/v1", "Widget", name, "\"labels\":{}},\"spec\":" + spec);
    }

    private static Shape pod(String name, String list) {
        return new Shape(PODS, "v1", "Pod", name, """
                "labels":{}},"spec":{"schedulerName":"none","containers":[{"name":"c","image":"busybox:1.37",%s}]}""".formatted(list));
    }

    private void writeInEveryWay(Api api, Shape shape) {
        String path = shape.collection() + "/" + shape.name();
        String annotation = "{\"metadata\":{\"annotations\":{\"a\":\"%s\"}}}";
        expect(201, "create " + path, () -> api.post(shape.collection(), shape.json()));
        expect(200, "merge " + path, () -> api.patch("merge-patch", path, annotation.formatted("merged")));
        expect(200, "patch " + path, () -> api.patch("json-patch", path, """
                [{"op":"add","path":"/metadata/annotations/b","value":"added"}]"""));
        if (!shape.collection().equals(WIDGETS)) {
            expect(200, "strategic " + path, () -> api.patch("strategic-merge-patch", path, annotation.formatted("s")));
        }
        expect(200, "update " + path, () -> api.put(path, api.get(path).body().replace("\"added\"", "\"put\"")));
        expect(200, "list " + path, () -> api.get(shape.collection()));
        expect(200, "delete " + path, () -> api.delete(path));
        expect(201, "apply " + path, () -> api.patch("apply-patch", path + "?fieldManager=a", shape.json()));
        expect(200, "apply again " + path, () -> api.patch("apply-patch", path + "?fieldManager=a", shape.json()));
    }

    private void refuseOversized(Api api) {
        String items =
                widget("too-many", "{\"a\":[" + repeat("{}", 1_000_000) + "]}").json();
        expect(413, "too many items", () -> api.post(WIDGETS, items));
        String text = widget("too-long", "{\"a\":\"" + noise(3_040_000) + "\"}").json();
        expect(413, "too long a text", () -> api.post(WIDGETS, text));
    }

    /** Repeats a request only after 429, as clients do. */
    private void expect(int code, String what, Supplier<Api.Answer> request) {
        long began = System.nanoTime();
        Api.Answer answer = SeveralNodes.awaitValue(what, () -> {
            Api.Answer next = request.get();
            return next.code() == 429 ? null : next;
        });
        System.out.printf(
                "ITLargeObjects: %s: %d in %d ms%n", what, answer.code(), (System.nanoTime() - began) / 1_000_000);
        softly.assertThat(answer.code()).as("%s: %.300s", what, answer.body()).isEqualTo(code);
    }

    private void writeSmall(Api api) {
        long began = System.nanoTime();
        String map = "{\"metadata\":{\"generateName\":\"other-\"}}";
        softly.assertThatCode(() -> assertThat(api.post(OTHER_MAPS, map).code()).isEqualTo(201))
                .as("the other client's write")
                .doesNotThrowAnyException();
        slowestNanos.accumulateAndGet(System.nanoTime() - began, Math::max);
        otherWrites.incrementAndGet();
    }

    private static void defineWidgets(List<Api> nodes) {
        SeveralNodes.create(nodes.getFirst(), "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", """
                {"metadata":{"name":"widgets.large.example.com"},"spec":{"group":"large.example.com","scope":"Namespaced",
                 "names":{"plural":"widgets","kind":"Widget"},"versions":[{"name":"v1","served":true,"storage":true,
                  "schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}}}]}}""");
        nodes.forEach(node -> SeveralNodes.read(node, WIDGETS));
    }

    private static long term(Api api) {
        return SeveralNodes.read(api, "/troupe/members").path("term").asLong();
    }

    /** The item so many times, each with its number in place of {@code #}. */
    private static String repeat(String item, int times) {
        return IntStream.rangeClosed(1, times)
                .mapToObj(i -> item.replace("#", Integer.toString(i)))
                .collect(Collectors.joining(","));
    }

    private static String noise(int length) {
        byte[] bytes = new byte[length / 4 * 3];
        new Random(1).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }
}
