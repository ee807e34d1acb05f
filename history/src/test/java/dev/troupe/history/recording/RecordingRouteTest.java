package dev.troupe.history.recording;

import static dev.troupe.history.recording.RecordingLines.at;
import static dev.troupe.history.recording.RecordingLines.yaml;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.apiserver.node.LogTails;
import dev.troupe.authorization.Authorizer;
import dev.troupe.engine.memory.MemoryFeed;
import dev.troupe.history.query.HistoryParts;
import dev.troupe.httpserver.Query;
import dev.troupe.protocol.journal.Cause;
import dev.troupe.protocol.journal.Reason;
import dev.troupe.protocol.node.LogSearch;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.rbac.RbacIndex;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a recording contains, and for whom. The cluster's journal and nodes are played by another recording. */
final class RecordingRouteTest {
    private static final UserInfo ADMIN = new UserInfo("root", List.of(UserInfo.MASTERS));
    private static final UserInfo BOB = new UserInfo("bob", List.of());
    private static final String ABOUT_RUN = "involvedObject: {kind: Namespace, name: troupe-chaos-x}";
    private static final String PERIOD = "from=" + at(20) + "&to=" + at(60);

    private final RecordingLines cluster = new RecordingLines();
    private final MemoryFeed feed = new MemoryFeed();
    private final Path directory;
    private UnaryOperator<LogTails> nodes = logs -> logs;
    private long maxRowBytes = RowExport.MAX_BYTES;

    RecordingRouteTest(@TempDir Path directory) {
        this.directory = directory;
        cluster.row(1, "namespaces//shop", "v1 Namespace", "");
        cluster.row(2, "nodes//a", "v1 Node", "");
        cluster.row(3, "pods/shop/web", "v1 Pod", "spec: {nodeName: a}");
        cluster.line("{log: {namespace: shop, name: web, uid: u-web, node: a}}");
        for (int second : List.of(10, 30, 70)) {
            cluster.line("{time: '%s', container: c, attempt: 1, line: said at %d}".formatted(at(second), second));
            String points = "[[%d, 10000, %d]]".formatted(at(second).getEpochSecond(), 7000 + second);
            cluster.line(
                    "{usage: {node: a, type: CONTAINER, namespace: shop, object: Pod/web}, points: " + points + "}");
        }
    }

    private String record(UserInfo caller, String query) throws IOException {
        Recording source = cluster.read(directory);
        source.history.state(100, object -> feed.replace(object));
        Authorizer authorizer = new Authorizer(Set.of(UserInfo.MASTERS), feed, new RbacIndex(feed));
        HistoryParts parts = new HistoryParts(
                source.history, authorizer, feed, Kinds.builtIn(), InstantSource.fixed(at(100)), Runnable::run);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new RecordingRoute(parts, nodes.apply(source.logs), source.usage, maxRowBytes)
                .write(Query.parse(query), caller, out);
        return out.toString(StandardCharsets.UTF_8);
    }

    /** Each as its revision and key. */
    private static List<String> rows(String recording) {
        return recording
                .lines()
                .map(Json::read)
                .filter(line -> line.has("ordering"))
                .map(row -> row.path("ordering")
                        + Json.text(row, "text")
                                .lines()
                                .findFirst()
                                .orElseThrow()
                                .substring(1))
                .toList();
    }

    private void allowBob(String namespace, long revision, String rules) {
        String group = "rbac.authorization.k8s.io";
        cluster.row(
                revision, "roles." + group + '/' + namespace + "/bob", group + "/v1 Role", "rules: [" + rules + "]");
        cluster.row(
                revision + 1,
                "rolebindings." + group + '/' + namespace + "/bob",
                group + "/v1 RoleBinding",
                "roleRef: {kind: Role, name: bob}, subjects: [{kind: User, name: bob}]");
    }

    @Test
    void hasTheStateAtTheBeginningAndOnlyWhatHappenedInThePeriod() throws IOException {
        for (int revision : List.of(10, 15, 30, 70)) {
            cluster.row(revision, "configmaps/shop/conf", "v1 ConfigMap", "data: {a: '" + revision + "'}");
        }
        String recording = record(ADMIN, PERIOD);
        assertThat(rows(recording))
                .containsExactly(
                        "1 namespaces//shop",
                        "2 nodes//a",
                        "3 pods/shop/web",
                        "15 configmaps/shop/conf",
                        "30 configmaps/shop/conf");
        assertThat(recording)
                .contains("said at 30", "10000,7030")
                .doesNotContain("said at 10", "said at 70", "10000,7010", "10000,7070", "missing")
                .endsWith("{\"end\":true}\n");
    }

    @Test
    void hasNoContentOfSecretsEvenForAnAdministrator() throws IOException {
        String content = "data: {password: %1$s}, metadata: {annotations: {last-applied: %1$s}}";
        cluster.row(10, "secrets/shop/db", "v1 Secret", content.formatted("Zmlyc3Q"));
        String changed = content.formatted("c2Vjb25k");
        cluster.row(30, "secrets/shop/db", "v1 Secret", changed, yaml('{' + changed + '}'), null);
        String recording = record(ADMIN, PERIOD);
        assertThat(rows(recording)).contains("10 secrets/shop/db", "30 secrets/shop/db");
        assertThat(recording).contains("(changed)").doesNotContain("Zmlyc3Q", "c2Vjb25k");
    }

    @Test
    void addsWhatExplainsANamespaceAndLeavesOutTheProbesOfChaos() throws IOException {
        cluster.row(21, "configmaps/other/conf", "v1 ConfigMap", "");
        cluster.row(22, "configmaps/troupe-chaos-x/probe", "v1 ConfigMap", "");
        cluster.row(23, "events/default/of-node", "v1 Event", "involvedObject: {kind: Node}");
        cluster.row(24, "events/default/of-pod", "v1 Event", "involvedObject: {kind: Pod}");
        cluster.row(25, "events/default/troupe-chaos-x.1.0", "v1 Event", ABOUT_RUN);
        cluster.row(26, "persistentvolumes//own", "v1 PersistentVolume", "spec: {claimRef: {namespace: shop}}");
        cluster.row(27, "persistentvolumes//foreign", "v1 PersistentVolume", "spec: {claimRef: {namespace: other}}");
        assertThat(rows(record(ADMIN, PERIOD + "&namespace=shop")))
                .containsExactly(
                        "1 namespaces//shop",
                        "2 nodes//a",
                        "3 pods/shop/web",
                        "23 events/default/of-node",
                        "25 events/default/troupe-chaos-x.1.0",
                        "26 persistentvolumes//own");
        assertThat(rows(record(ADMIN, PERIOD))).hasSize(9).noneMatch(row -> row.contains("probe"));
    }

    @Test
    void hasNoCommandLineOrOutputThatAnOlderVersionHasStoredOfACheck() throws IOException {
        String old = "message: 'the check \"./balance.sh --account 4711\" failed: postgres://app:hunter2@db'";
        cluster.row(10, "events/default/troupe-chaos-x.1.0", "v1 Event", ABOUT_RUN + ", " + old);
        cluster.row(30, "events/default/troupe-chaos-x.1.0", "v1 Event", ABOUT_RUN + ", " + old, yaml(old), null);
        String present = "message: 'the chaos check checks[1] failed'";
        cluster.row(31, "events/default/troupe-chaos-x.2.0", "v1 Event", ABOUT_RUN + ", " + present);
        for (String query : List.of(PERIOD, PERIOD + "&namespace=shop")) {
            assertThat(record(ADMIN, query))
                    .contains("a chaos check failed", "the chaos check checks[1] failed")
                    .doesNotContain("balance.sh", "4711", "hunter2");
        }
    }

    @Test
    void hasTheSpansOfTheNamespaceDefaultOnlyIfThatIsRecorded() throws IOException {
        String loss = "involvedObject: {kind: Namespace, name: default}, message: ReplicaSet payroll did not recover";
        cluster.row(30, "events/default/troupe-chaos-x.1.0", "v1 Event", loss);
        assertThat(record(ADMIN, PERIOD + "&namespace=shop")).doesNotContain("payroll");
        assertThat(record(ADMIN, PERIOD + "&namespace=default")).contains("payroll");
    }

    @Test
    void hasOnlyWhatTheCallerMayReadAndNamesTheRest() throws IOException {
        allowBob("shop", 4, "{apiGroups: [''], resources: [pods], verbs: [list]}");
        cluster.row(25, "configmaps/shop/conf", "v1 ConfigMap", "");
        Cause taint = Reason.TAINT.at(2).noting("private-taint");
        cluster.row(30, "pods/shop/web", "v1 Pod", "spec: {nodeName: a}", yaml("{}"), taint);
        String recording = record(BOB, PERIOD + "&namespace=shop,other");
        assertThat(rows(recording)).containsExactly("3 pods/shop/web", "30 pods/shop/web");
        assertThat(recording)
                .doesNotContain("said at", "\"usage\"", "private-taint")
                .contains(
                        "bob may not list these: namespaces, nodes, ",
                        "bob may not list these in namespace shop: configmaps, ",
                        "Namespace other did not exist in this period, or bob may list nothing in it.",
                        "bob may not read logs in namespace shop.",
                        "bob may not read the usage in namespace shop.");
        assertThat(record(ADMIN, PERIOD)).contains("private-taint");
    }

    @Test
    void hasLogsAndUsageForWhoMayReadThem() throws IOException {
        allowBob("shop", 4, "{apiGroups: ['', metrics.k8s.io], resources: [pods, pods/log], verbs: [get, list]}");
        assertThat(record(BOB, PERIOD + "&namespace=shop")).contains("said at 30", "10000,7030");
    }

    @Test
    void namesANodeThatIsAwayAndAsksItOnce() throws IOException {
        cluster.row(4, "pods/shop/second", "v1 Pod", "spec: {nodeName: a}");
        AtomicInteger searches = new AtomicInteger();
        nodes = logs -> new ObservedNodes(logs, _ -> {
            searches.incrementAndGet();
            throw new CompletionException(new TimeoutException());
        });
        assertThat(record(ADMIN, PERIOD))
                .containsOnlyOnce("{\"missing\":\"The logs on node a are missing: it does not answer.\"}")
                .endsWith("{\"end\":true}\n");
        assertThat(searches).hasValue(1);
    }

    @Test
    void asksAllNodesAtOnceAndEachForOnePodAtATime() throws IOException {
        cluster.row(4, "pods/shop/second", "v1 Pod", "spec: {nodeName: a}");
        cluster.row(5, "pods/shop/third", "v1 Pod", "spec: {nodeName: b}");
        List<String> asked = new ArrayList<>();
        nodes = logs ->
                new ObservedNodes(logs, search -> asked.add(search.scope().podUid()));

        List<String> written = record(ADMIN, PERIOD)
                .lines()
                .flatMap(line -> Json.read(line).path("log").findValuesAsText("uid").stream())
                .toList();

        assertThat(asked).containsExactly("u-web", "u-third", "u-second");
        assertThat(written).containsExactly("u-web", "u-second", "u-third");
    }

    @Test
    void refusesTooManyChangesBeforeItSendsOneAndCountsOnlyThoseThatTheCallerMayRead() throws IOException {
        maxRowBytes = 1 << 20;
        String large = "data: {a: " + "x".repeat(600_000) + '}';
        cluster.row(21, "namespaces//late", "v1 Namespace", "");
        allowBob("late", 22, "{apiGroups: [''], resources: [configmaps], verbs: [list]}");
        cluster.row(24, "configmaps/shop/foreign", "v1 ConfigMap", large);
        cluster.row(25, "configmaps/late/first", "v1 ConfigMap", large);
        assertThat(rows(record(BOB, PERIOD))).containsExactly("25 configmaps/late/first");

        cluster.row(26, "configmaps/late/second", "v1 ConfigMap", large);

        for (UserInfo caller : List.of(ADMIN, BOB)) {
            String answer = record(caller, PERIOD);
            assertThat(rows(answer)).isEmpty();
            assertThat(answer).contains("\"code\":413", "have more than 1 MiB", "choose a shorter period");
        }
    }

    @Test
    void refusesAMistakenNamespaceOrPeriod() throws IOException {
        assertThat(record(ADMIN, PERIOD + "&namespace=shpo"))
                .contains("{\"error\":", "namespace shpo did not exist")
                .doesNotContain("\"end\"");
        assertThatThrownBy(() -> record(ADMIN, "from=10s&to=20s")).hasMessageContaining("after its end");
        assertThatThrownBy(() -> record(ADMIN, "from=2h&to=1h")).hasMessageContaining("the history begins at");
        assertThatThrownBy(() -> record(ADMIN, PERIOD + "&namespace=shop,")).hasMessageContaining("not the name");
    }

    /** @param onSearch fails a search by throwing */
    private record ObservedNodes(LogTails real, Consumer<LogSearch> onSearch) implements LogTails {
        @Override
        public List<String> nodes() {
            return real.nodes();
        }

        @Override
        public CompletionStage<Flow.Publisher<ByteBuffer>> search(String node, LogSearch search) {
            return CompletableFuture.completedFuture(search)
                    .thenAccept(onSearch)
                    .thenCompose(_ -> real.search(node, search));
        }

        @Override
        public CompletionStage<JsonNode> of(String node, String uid) {
            return real.of(node, uid);
        }

        @Override
        public CompletionStage<Integer> erase(String node, LogSearch.Scope scope) {
            return real.erase(node, scope);
        }
    }
}
