package dev.troupe.history.why;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.apiserver.WrittenHistory;
import dev.troupe.protocol.journal.Reason;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What {@code why} blames for a failing pod, and what it does not. {@code ITWhy} runs the undo that it prints. */
final class StartDifferencesTest {
    private static final int HOUR = 3600;
    private static final Instant BEGIN = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private static final AtomicReference<Instant> NOW = new AtomicReference<>(BEGIN);
    private static final AtomicInteger NAMESPACES = new AtomicInteger();

    private static ServerFixture server;

    private Incident shop;

    @BeforeAll
    static void start() throws Exception {
        InstantSource clock = NOW::get;
        server = new ServerFixture(clock, config -> config);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void configure() {
        shop = new Incident(server, "n" + NAMESPACES.incrementAndGet(), BEGIN);
        shop.config("alice", "MODE: good, OTHER: a");
        shop.pass(10);
    }

    private JsonNode why(String object, String... headers) throws Exception {
        NOW.set(shop.time);
        var request = server.request("/troupe/why?namespace=" + shop.namespace + "&object=" + object);
        if (headers.length > 0) {
            request.headers(headers);
        }
        JsonNode response = Json.read(server.send(request).body());
        assertThat(response.has("answers")).as(response.toString()).isTrue();
        return response;
    }

    private List<String> texts(String object, String... headers) throws Exception {
        return why(object, headers).path("differences").findValuesAsText("text");
    }

    private Incident.Pod healthy(String name) {
        Incident.Pod pod = shop.pod(name).starts(true);
        shop.pass(HOUR);
        return pod;
    }

    private long change(String data) {
        long revision = shop.config("bob", data);
        shop.pass(HOUR);
        return revision;
    }

    private static String blame(String pod, String peer) {
        return "Pod " + pod + " started after bob changed the key MODE of ConfigMap conf, while " + peer
                + " started before that.";
    }

    @Test
    void namesTheKeyItsAuthorAndTheUndo() throws Exception {
        healthy("web-a");
        Instant changed = shop.time;
        long revision = change("MODE: bad, OTHER: a");
        shop.pod("web-b").crashesAfter(1);
        shop.pod("web-c").crashesAfter(1);
        change("MODE: bad, OTHER: later");

        assertThat(why("pod/web-b").path("differences"))
                .isEqualTo(Json.asParsed(WrittenHistory.yaml("""
                all: [{kind: ConfigMap, text: "%s", pod: web-b, resource: configmaps, name: conf, namespace: %s, keys: [MODE],
                  user: bob, time: "%s", revision: %d, undo: "troupe undo configmaps/conf -n %2$s --since %4$d --until %4$d"}]
                """.formatted(
                                        blame("web-b", "the healthy Pod web-a"), shop.namespace, changed, revision))
                        .get("all")));
        assertThat(texts("deploy/web")).hasSize(1);
        assertThat(why("pod/web-a").has("differences")).isFalse();

        change("MODE: good, OTHER: later");
        shop.delete("alice", Resources.PODS, "web-b");
        assertThat(why("pod/web-b").at("/differences/0").toString())
                .contains("changed again since")
                .doesNotContain("undo");
    }

    @Test
    void doesNotBlameWhatAHealthyPodStartedWithToo() throws Exception {
        healthy("web-a");
        change("MODE: new, OTHER: a");
        healthy("web-b");
        shop.pod("web-c").crashesAfter(1);
        assertThat(texts("deploy/web")).isEmpty();

        shop.pod("web-d", Reason.REPLACES.at(shop.delete("alice", Resources.PODS, "web-b")))
                .crashesAfter(1);
        assertThat(texts("pod/web-d")).isEmpty();
    }

    @Test
    void aPodThatIsReadyBetweenItsCrashesIsNotHealthy() throws Exception {
        healthy("web-a");
        change("MODE: bad, OTHER: a");
        shop.pod("web-b").crashesAfter(60).starts(true);
        shop.pod("web-c").starts(true);
        shop.pass(30);

        assertThat(texts("deploy/web")).containsExactly(blame("web-b", "the healthy Pod web-a"));
    }

    @Test
    void findsItsOwnHealthyRunBehindALongCrashLoop() throws Exception {
        Incident.Pod pod = healthy("web-a");
        change("MODE: bad, OTHER: a");
        pod.crashes().starts(true);
        assertThat(texts("pod/web-a")).isEmpty();

        pod.crashes();
        for (int i = 0; i < 300; i++) {
            shop.pass(300);
            pod.crashesAfter(1);
        }
        assertThat(texts("pod/web-a")).containsExactly(blame("web-a", "its own earlier healthy run"));
    }

    @Test
    void followsReplacementsAndPodsOfOneName() throws Exception {
        healthy("web-a");
        change("MODE: bad, OTHER: a");
        shop.pod("web-b", Reason.REPLACES.at(shop.delete("alice", Resources.PODS, "web-a")))
                .crashesAfter(1);
        shop.delete("alice", Resources.PODS, "web-b");
        shop.pod("web-b").starts(false);

        assertThat(texts("pod/web-b")).containsExactly(blame("web-b", "the healthy Pod web-a"));
    }

    @Test
    void comparesOnlyTheKeysThatAContainerGets() throws Exception {
        shop.config("alice", "ENV: a, FILE: a, PART: a, GONE: a, UNUSED: a, UNMOUNTED: a");
        shop.container = "env: [{name: A, valueFrom: {configMapKeyRef: {name: conf, key: ENV}}}],"
                + " volumeMounts: [{name: items}, {name: all, subPath: PART}]";
        shop.volumes =
                "{name: all, configMap: {name: conf}}, {name: idle, configMap: {name: conf}}, {name: items, projected:"
                        + " {sources: [{configMap: {name: conf, optional: true, items: [{key: FILE}, {key: GONE}, {key: NEW}]}}]}}";
        healthy("web-a");
        change("ENV: b, FILE: b, PART: b, GONE: a, UNUSED: b, UNMOUNTED: b");
        change("ENV: b, FILE: b, PART: b");
        change("ENV: b, FILE: b, PART: b, NEW: b");
        shop.pod("web-b").crashesAfter(1);

        assertThat(String.join("\n", texts("pod/web-b")))
                .hasLineCount(3)
                .containsSubsequence(
                        "added the key NEW to", "removed the key GONE from", "changed the keys ENV, FILE, PART of");
    }

    @Test
    void namesADeletedConfigMapAndNeverOffersToDeleteOne() throws Exception {
        healthy("web-a");
        shop.delete("bob", Resources.CONFIG_MAPS, "conf");
        Incident.Pod pod = shop.pod("web-b").waits("CreateContainerConfigError");
        assertThat(why("deploy/web").at("/differences/0").toString())
                .contains("web-b cannot start after bob deleted ConfigMap conf", "\"undo\"");

        change("MODE: bad, OTHER: a");
        pod.crashesAfter(1);
        assertThat(why("deploy/web").at("/differences/0").toString())
                .contains("bob created the key MODE with ConfigMap conf", " --to ")
                .doesNotContain("\"undo\"");
    }

    @Test
    void comparesWithAPodThatIsOlderThanTheHistory() throws Exception {
        healthy("web-a");
        long compacted = shop.delete("alice", Resources.CONFIG_MAPS, "conf");
        shop.config("alice", "MODE: good, OTHER: a");
        server.history.entries.removeIf(row -> row.revision() <= compacted);
        change("MODE: bad, OTHER: a");
        shop.pod("web-b").crashesAfter(1);

        assertThat(texts("pod/web-b")).containsExactly(blame("web-b", "the healthy Pod web-a"));
    }

    @Test
    void ordersAChangeAndAStartOfOneSecondByTheirRevisionsOrSaysThatItCannot() throws Exception {
        shop.pod("web-a").starts(true);
        Incident.Pod early = shop.pod("web-b");
        shop.time = shop.time.plusMillis(500);
        shop.config("bob", "MODE: bad, OTHER: a");
        early.starts(false);
        shop.pod("web-c").starts(false);
        shop.pass(HOUR);

        assertThat(texts("pod/web-c")).containsExactly(blame("web-c", "the healthy Pod web-a"));
        assertThat(texts("pod/web-b")).singleElement().asString().contains("as far as whole seconds tell");
    }

    @Test
    void blamesAFileThatChangedUnderAPodOnlyIfNoOtherPodBearsIt() throws Exception {
        shop.container = "volumeMounts: [{name: v}]";
        shop.volumes = "{name: v, configMap: {name: conf}}";
        Incident.Pod first = healthy("web-a");
        Incident.Pod second = healthy("web-b");
        shop.config("bob", "MODE: bad, OTHER: a");
        shop.pass(20);
        first.reports(false);
        assertThat(texts("pod/web-a")).isEmpty();

        second.reports(false);
        assertThat(texts("pod/web-a"))
                .singleElement()
                .asString()
                .contains("stopped being ready after bob changed the key MODE");
    }

    @Test
    void namesASecretOnlyToThoseWhoMayReadItAndNeverItsContent() throws Exception {
        shop.container = "envFrom: [{secretRef: {name: db}}]";
        shop.write("alice", null, shop.object("v1", "Secret", "db", "", "data: {password: T0xE}"));
        healthy("web-a");
        shop.write("alice", null, shop.object("v1", "Secret", "db", "", "data: {password: TkVX}"));
        shop.pod("web-b").crashesAfter(1);
        String[] asBob = {"Impersonate-User", "bob"};
        allowBob("paths", "nonResourceURLs: ['/troupe/*'], verbs: [get]");
        allowBob("pods", "apiGroups: [''], resources: [pods], verbs: [get]");
        allowBob("list", "apiGroups: [''], resources: [pods], verbs: [list]");
        assertThat(texts("pod/web-b", asBob)).isEmpty();

        allowBob("secrets", "apiGroups: [''], resources: [secrets], verbs: [get]");
        assertThat(why("pod/web-b", asBob).toString())
                .contains("alice changed the key password of Secret db")
                .doesNotContain("T0xE", "TkVX", "OLD", "NEW");

        server.cluster.remove(new ResourceKey(Resources.CLUSTER_ROLE_BINDINGS, "", "list"));
        assertThat(texts("pod/web-b", asBob)).isEmpty();
    }

    private static void allowBob(String name, String rule) {
        String head = "{apiVersion: rbac.authorization.k8s.io/v1, metadata: {name: " + name + "}, kind: ";
        server.cluster.create(WrittenHistory.yaml(head + "ClusterRole, rules: [{" + rule + "}]}"));
        server.cluster.create(WrittenHistory.yaml(head + "ClusterRoleBinding, roleRef: {kind: ClusterRole, name: "
                + name + "}, subjects: [{kind: User, name: bob}]}"));
    }

    @Test
    void namesTheTemplatesChangeAfterTheOldPodsAreGoneAndLooksPastARestart() throws Exception {
        shop.owner = "kind: DaemonSet, name: web";
        shop.workload("DaemonSet", "image: app");
        healthy("web-a");
        long revision = shop.workload("DaemonSet", "image: broken");
        shop.delete("alice", Resources.PODS, "web-a");
        shop.workload("DaemonSet", "image: broken", "kubectl.kubernetes.io/restartedAt: now", "");
        shop.hash = "two";
        shop.pod("web-b").crashesAfter(1);

        assertThat(texts("ds/web"))
                .containsExactly("Pod web-b was created after carol changed the image of DaemonSet web from app"
                        + " to broken, while the healthy Pod web-a has the template from before that.");
        assertThat(why("ds/web").at("/differences/0/undo").asText()).endsWith("--until " + revision);

        healthy("web-c");
        assertThat(texts("ds/web")).isEmpty();
    }

    @Test
    void aChangeThatCameAfterTheCrashesComesLastAndSaysSo() throws Exception {
        healthy("web-a");
        shop.workload("Deployment", "image: broken");
        shop.hash = "two";
        Incident.Pod crashing = shop.pod("web-b").crashesAfter(1);
        shop.pass(10);
        change("MODE: new, OTHER: a");
        crashing.crashesAfter(1);
        String late = " Pod web-b was already failing before that change.";

        assertThat(texts("deploy/web"))
                .containsExactly(
                        "Pod web-b was created after carol changed the image of Deployment web from app to broken,"
                                + " while the healthy Pod web-a has the template from before that.",
                        blame("web-b", "the healthy Pod web-a") + late);

        shop.delete("alice", Resources.PODS, "web-b");
        shop.pod("web-c").crashesAfter(1);
        assertThat(texts("deploy/web")).hasSize(2).last().isEqualTo(blame("web-c", "the healthy Pod web-a") + late);
    }

    @Test
    void aWorkloadLeadsToAPodThatIsReadyBetweenItsCrashes() throws Exception {
        shop.owner = "kind: Deployment, name: web, uid: u-web";
        shop.pod("web-a").crashesAfter(40).starts(true);
        shop.pass(30);

        JsonNode first = why("deploy/web").at("/answers/0");
        assertThat(first.path("headline").asText()).isEqualTo("Deployment web has pods that crash");
        assertThat(first.path("steps"))
                .containsExactly(WrittenHistory.yaml("{text: 'Pod web-a has crashed, and is ready again for now',"
                        + " resource: pods, name: web-a, namespace: " + shop.namespace + "}"));

        shop.pass(HOUR);
        assertThat(why("deploy/web").toString()).doesNotContain("web-a");
    }

    @Test
    void aJobThatFailedLongBeforeAChangeDoesNotClearIt() throws Exception {
        shop.owner = "kind: Job, name: web, uid: u-web";
        shop.pod("web-a").starts(true).ends("Failed", 1);
        shop.pass(HOUR);
        shop.pod("web-b").starts(true).ends("Succeeded", 0);
        shop.pass(HOUR);
        change("MODE: bad, OTHER: a");
        shop.pod("web-c").starts(true).ends("Failed", 1);

        assertThat(texts("pod/web-c")).containsExactly(blame("web-c", "the healthy Pod web-b"));
    }

    @Test
    void comparesAJobWithAnEarlierOneOfItsCronJob() throws Exception {
        String owned = ", ownerReferences: [{kind: CronJob, name: web, controller: true}]";
        shop.write("alice", null, shop.object("batch/v1", "Job", "manual", owned, ""));
        shop.owner = "kind: Job, name: web-29000000";
        shop.pod("web-a").starts(true).ends("Succeeded", 0);
        change("MODE: bad, OTHER: a");
        shop.owner = "kind: Job, name: manual, uid: u-manual";
        shop.pod("manual-b").starts(true).ends("Failed", 1);

        assertThat(texts("job/manual")).containsExactly(blame("manual-b", "the healthy Pod web-a"));
    }

    @Test
    void namesAnotherImageUnderTheSameTag() throws Exception {
        healthy("web-a");
        shop.digest = "sha256:2";
        shop.pod("web-b").crashesAfter(1);

        assertThat(texts("deploy/web"))
                .containsExactly("Pod web-b started with the image app as sha256:2, while the healthy Pod web-a"
                        + " started with sha256:1 under the same name.");
    }

    @Test
    void namesANodeOnlyIfItSetsTheFailingPodsApart() throws Exception {
        healthy("web-a");
        shop.node = "b";
        shop.pod("web-b").crashesAfter(1);
        assertThat(texts("deploy/web")).isEmpty();

        shop.pod("web-c").crashesAfter(1);
        assertThat(texts("deploy/web")).singleElement().asString().contains("all other failing pods run on node b");

        healthy("web-d");
        assertThat(texts("deploy/web")).isEmpty();
    }

    @Test
    void showsTheVerdictOfAGuardThatHasFailed() throws Exception {
        String condition = "conditions: [{type: Guarded, status: '%s', reason: %s, message: m, lastTransitionTime: '"
                + BEGIN + "'}]";
        shop.workload("Deployment", "image: app", "", condition.formatted("True", "Passed"));
        assertThat(why("deploy/web").has("guard")).isFalse();

        shop.workload("Deployment", "image: app", "", condition.formatted("False", "Undone"));
        assertThat(why("deploy/web").get("guard"))
                .isEqualTo(WrittenHistory.yaml("{reason: Undone, message: m, time: '" + BEGIN + "'}"));
    }
}
