package dev.troupe.history.usage;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.apiserver.FakeHistory;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.ObjectEvent;
import dev.troupe.protocol.journal.Reason;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.usage.Measure;
import dev.troupe.protocol.usage.UsagePoint;
import dev.troupe.protocol.usage.UsageSource;
import dev.troupe.protocol.usage.UsageTable;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The routes that read a node's recorded usage, and who may see it. */
final class UsageTest extends UsageFixture {
    @Test
    void mergesTheStepsOfAWorkloadAndNamesMissingNodes() throws Exception {
        createNamespace();
        recordClaimAndRoute(base);
        record(
                base + 1,
                container("gone"),
                used(100, 3).add(Measure.PERIODS, 100).add(Measure.THROTTLED_PERIODS, 50));
        record(
                base + 11,
                container("gone"),
                used(300, 1).add(Measure.PERIODS, 100).add(Measure.RESTARTS, 1));
        JsonNode answer = server.json(path("deploy/web&since=5h"));
        assertThat(answer.path("stepSeconds").asInt()).isEqualTo(60);
        assertThat(answer.at("/series/0/points/0/0").asLong()).isEqualTo(base);
        assertThat(series(answer))
                .containsExactly(
                        "cpu [c, gone] [0.2]",
                        "memory [c, gone] [3145728]",
                        "throttled [c, gone] [0.25]",
                        "restarts [c, gone] [1]",
                        "volume [data] [7]",
                        "requests [door, b] [5]",
                        "errors [door, b] [0.5]");
        assertThat(answer.path("missing")).containsExactly(json("{'node':'away','reason':'it does not answer'}"));
        assertThat(series(server.json(path("pod/gone&metrics=cpu")))).containsExactly("cpu [c, gone] [0.1, 0.3]");
        assertThat(series(server.json(path("pod/gone&since=5m")))).isEmpty();
        assertThat(series(server.json(path("pvc/data")))).containsExactly("volume [data] [7]");
        assertThat(series(server.json(path("svc/other&metrics=errors")))).containsExactly("errors [door, other] [0.5]");
        assertThat(series(server.json(path("ingress/door")))).hasSize(4);
        assertThat(server.json(path("deploy/web&since=30d")).path("stepSeconds").asInt())
                .isEqualTo(1800);
    }

    @Test
    void showsOnlyWhatTheCallerMayGetAndNothingOfAnEarlierNamespace() throws Exception {
        long created = createNamespace();
        recordClaimAndRoute(created);
        record(created - 1, container("earlier"), used(1, 1));
        record(created, source(UsageSource.Type.CONTAINER, "leftover", created - 1, "c", ""), used(1, 1));
        record(created, container("own"), used(1, 1));
        record(created, source(UsageSource.Type.CONTAINER, "child", created, "c", "Pod/own"), used(1, 1));
        for (String object : List.of("deploy/web", "pod/own", "pvc/data", "svc/b", "ingress/door", "node/here")) {
            assertThat(asBob(path(object)).path("code").asInt()).as(object).isEqualTo(403);
        }
        allow("get", "metrics.k8s.io", "pods", ",'resourceNames':['own']");
        assertThat(series(asBob(path("pod/own&metrics=cpu")))).containsExactly("cpu [c, own] [0.001]");
        assertThat(asBob(path("deploy/web")).path("code").asInt()).isEqualTo(403);
        allow("list", "metrics.k8s.io", "pods", "");
        String web = path("deploy/web&since=1d&metrics=cpu,volume,errors");
        assertThat(series(asBob(web))).containsExactly("cpu [c, child] [0.001]", "cpu [c, own] [0.001]");
        allow("get", "", "services", "");
        allow("get", "", "persistentvolumeclaims", "");
        assertThat(series(asBob(web))).hasSize(4).contains("volume [data] [7]", "errors [door, b] [0.5]");
        assertThat(series(server.json(web))).hasSize(6);
    }

    private List<JsonNode> lines(String objects) throws Exception {
        return server.get(path(objects)).body().lines().map(Json::read).toList();
    }

    @Test
    void answersEachOfSeveralObjectsAsIfItWasAskedAlone() throws Exception {
        createNamespace();
        recordClaimAndRoute(base);
        for (int i = 1; i <= 3; i++) {
            record(base + i * 100L, container("a"), used(i, 1));
            record(base + i * 100L, container("b"), used(i * 10L, 1));
        }
        List<String> objects =
                List.of("pod/a&since=" + Instant.ofEpochSecond(base + 200), "pod/b&since=1h", "deploy/web&since=1h");
        List<JsonNode> answers = lines(String.join("&object=", objects));
        assertThat(answers).hasSize(3);
        assertThat(series(answers.getFirst())).contains("cpu [c, a] [0.002, 0.003]");
        for (int i = 0; i < objects.size(); i++) {
            assertThat(answers.get(i)).isEqualTo(server.json(path(objects.get(i))));
        }
        assertThat(lines("pod/a&since=1h&object=pod/b&since=1d&object=pod/a&since=1h"))
                .as("it stops before an object with another step")
                .hasSize(1);
        allow("get", "metrics.k8s.io", "pods", ",'resourceNames':['a']");
        assertThat(asBob(path("pod/a&object=pod/b")).path("code").asInt()).isEqualTo(403);
        assertThat(server.get(path("pod/a&since=1h&since=2h")).statusCode()).isEqualTo(400);
        assertThat(server.get(path("pod/a" + "&object=pod/a".repeat(100))).statusCode())
                .isEqualTo(400);
    }

    @Test
    void theFlushesOfAClaimCountOnceForAllItsPods() throws Exception {
        for (String pod : List.of("a", "b")) {
            record(
                    base,
                    source(UsageSource.Type.CLAIM, pod, 0, "data", ""),
                    new UsagePoint()
                            .add(Measure.MILLIS, 10_000)
                            .add(Measure.FLUSHES, 500)
                            .add(Measure.FLUSH_MILLIS, 4000));
        }
        record(base, container("a"), used(1, 1));
        assertThat(series(server.json(path("deploy/web&metrics=flushes,flushing,flushesMeasured"))))
                .containsExactly("flushes [data] [50]", "flushing [data] [0.4]", "flushesMeasured [data] [10]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "web", "cm/x", "pod/p&since=soon", "pod/p&since=1h&until=2h", "pod/p&metrics=disk"})
    void refusesBadInput(String object) throws Exception {
        assertThat(server.get(path(object)).statusCode()).isEqualTo(400);
    }

    @Test
    void takesLongerStepsForTooManyPointsAndThenRefuses() throws Exception {
        Map<UsageSource, UsagePoint> pods = new HashMap<>();
        IntStream.range(0, 1001).forEach(i -> pods.put(container("p" + i), used(1, 1)));
        for (int i = 0; i < 100; i++) {
            frames.writeBytes(writer.frame(base + i * 10L, 10, pods));
        }
        server.nodes.frames = frames.toByteArray();
        assertThat(server.json(path("deploy/web&metrics=volume"))
                        .path("stepSeconds")
                        .asInt())
                .isEqualTo(120);
        assertThat(lines("pod/p1&object=pod/p2&object=deploy/web&object=pod/p3"))
                .as("it answers for fewer objects, and keeps their steps")
                .map(answer -> answer.path("stepSeconds").asInt())
                .containsExactly(10, 10);
        IntStream.range(0, UsageTable.MAX_POINTS).forEach(i -> pods.put(container("q" + i), used(1, 1)));
        frames.writeBytes(writer.frame(base, 10, pods));
        server.nodes.frames = frames.toByteArray();
        assertThat(server.get(path("deploy/web")).statusCode()).isEqualTo(413);
    }

    private StoredObject pod(String name, String node, String status) {
        return StoredObject.of(
                new ResourceKey(Resources.PODS, namespace, name),
                json(
                        ("{'apiVersion':'v1','kind':'Pod','metadata':{'namespace':'%s','name':'%s','uid':'u-%s'},'spec':{'nodeName':'%s',"
                                        + "'containers':[{'name':'c','resources':{'limits':{'memory':'64Mi'}}}]},"
                                        + "'status':{'containerStatuses':[{'name':'c',%s}]}}")
                                .formatted(namespace, name, name, node, status)));
    }

    @Test
    void servesTheMetricsApiOfThePast() throws Exception {
        String running = "'state':{'running':{}}";
        server.history.states.put(
                5L,
                List.of(
                        pod("gone", "here", running).at(4),
                        pod("far", "away", running).at(5)));
        record(base, container("gone"), used(100, 1));
        record(base + 10, container("gone"), used(200, 2));
        record(base + 10, source(UsageSource.Type.CONTAINER, "gone", 0, "init", ""), used(900, 9));
        record(base + 20, container("gone"), used(300, 3));
        String pods = "/apis/metrics.k8s.io/v1beta1/namespaces/" + namespace + "/pods";
        String then = "/troupe/at/5@" + Instant.ofEpochSecond(base + 15) + pods;
        HttpResponse<String> answer = server.get(then);
        assertThat(Json.read(answer.body()).findValues("containers"))
                .hasToString("[[{\"name\":\"c\",\"usage\":{\"cpu\":\"200m\",\"memory\":\"2Mi\"}}]]");
        assertThat(answer.headers().allValues("Warning").toString()).contains("the usage on node away is missing");
        assertThat(server.get("/troupe/at/5@" + Instant.ofEpochSecond(base + 600) + pods)
                        .headers()
                        .allValues("Warning")
                        .toString())
                .contains("no usage was recorded");
        assertThat(asBob(then).path("code").asInt()).isEqualTo(403);
    }

    private JsonNode whyKilled(String name, long started, long killed) throws Exception {
        return explainKill(name, started, killed).at("/memory/0");
    }

    private JsonNode explainKill(String name, long started, long killed) throws Exception {
        String status =
                "'restartCount':1,'lastState':{'terminated':{'reason':'OOMKilled','startedAt':'%s','finishedAt':'%s'}}"
                        .formatted(Instant.ofEpochSecond(base + started), Instant.ofEpochSecond(base + killed));
        JournalEntry entry = new JournalEntry(ChangeType.CREATED, FakeHistory.NO_EVENT, pod(name, "here", status));
        entry.committedAt(server.history.entries.size() + 4L);
        server.history.entries.add(entry);
        return server.json("/troupe/why?namespace=" + namespace + "&object=pod/" + name);
    }

    @Test
    void whyShowsTheMemoryOfTheKilledRunOrSaysWhyNot() throws Exception {
        Map.of(1, 5, 11, 20, 21, 60, 28, 1)
                .forEach((second, mebibytes) -> record(base + second, container("p"), used(1, mebibytes)));
        JsonNode slow = whyKilled("p", 3, 25);
        assertThat(slow.path("points").valueStream().map(point -> point.path(1).asLong() / MIB))
                .containsExactly(20L, 60L);
        assertThat(slow.path("limitBytes").asLong()).isEqualTo(64 * MIB);
        assertThat(slow.has("note")).isFalse();
        assertThat(Json.text(whyKilled("p", 3, 18), "note")).contains("well below the limit", "7 s after it");
        assertThat(Json.text(whyKilled("p", 13, 15), "note")).contains("only 2 s");
        allow("", "get-pods", "{'apiGroups':[''],'resources':['pods'],'verbs':['get']}");
        JsonNode hidden =
                asBob("/troupe/why?namespace=" + namespace + "&object=pod/p").at("/memory/0");
        assertThat(hidden.has("points")).isFalse();
        assertThat(Json.text(hidden, "note")).startsWith("You may not");
    }

    @Test
    void whyNamesTheHeapOfAKilledJvm() throws Exception {
        record(
                base + 11,
                container("jvm"),
                used(1, 60).add(Measure.HEAP_MAX_BYTES, 512 * MIB).add(Measure.HEAP_OPTION_BYTES, 512 * MIB));
        record(base + 11, container("other"), used(1, 60));
        assertThat(explainKill("jvm", 3, 18).at("/diagnoses/0/text").asText())
                .contains("512Mi (-Xmx), which cannot fit the limit");
        String why = "/troupe/why?namespace=" + namespace + "&object=pod/jvm";
        assertThat(server.json(why + "&only=diagnoses")).isEqualTo(((ObjectNode) server.json(why)).retain("diagnoses"));
        assertThat(server.get(why + "&only=logs").statusCode()).isEqualTo(400);
        assertThat(explainKill("other", 3, 18).has("diagnoses")).isFalse();
    }

    /** A pod whose container ran from the third to the 25th second, and was then stopped by its node for this reason. */
    private String whyStopped(String name, String reason) {
        String status =
                "'restartCount':1,'lastState':{'terminated':{'exitCode':137,'startedAt':'%s','finishedAt':'%s'}}"
                        .formatted(Instant.ofEpochSecond(base + 3), Instant.ofEpochSecond(base + 25));
        ObjectEvent stop = new ObjectEvent(
                List.of(),
                null,
                new UserInfo("", List.of()),
                "",
                Instant.EPOCH,
                Reason.STOPPED.at(0).noting("c: " + reason));
        JournalEntry entry = new JournalEntry(ChangeType.CREATED, stop, pod(name, "here", status));
        entry.committedAt(server.history.entries.size() + 4L);
        server.history.entries.add(entry);
        return "/troupe/why?namespace=" + namespace + "&object=pod/" + name;
    }

    private static UsagePoint throttled(long percent) {
        return used(200, 1)
                .add(Measure.PERIODS, 100)
                .add(Measure.THROTTLED_PERIODS, percent)
                .add(Measure.THROTTLED_LIMIT_MILLICORES, 200);
    }

    @Test
    void whyNamesTheThrottlingOfARunThatAProbeHasKilled() throws Exception {
        for (String pod : List.of("slow", "changed")) {
            Map.of(1, 0, 11, 100, 21, 80, 28, 0)
                    .forEach((second, percent) -> record(base + second, container(pod), throttled(percent)));
        }
        record(base + 11, container("brisk"), throttled(10));
        String slow = whyStopped("slow", "it failed its liveness probe");
        assertThat(server.get(slow).body()).contains("Its CPU limit of 200m throttled it in 90% of the periods");
        assertThat(server.get(whyStopped("brisk", "it failed its liveness probe"))
                        .body())
                .contains("liveness probe")
                .doesNotContain("throttled");
        assertThat(server.get(whyStopped("changed", "its node shuts down")).body())
                .contains("shuts down")
                .doesNotContain("throttled");
        allow("", "get-pods-too", "{'apiGroups':[''],'resources':['pods'],'verbs':['get']}");
        assertThat(asBob(slow).toString()).contains("liveness probe").doesNotContain("throttled");
    }
}
