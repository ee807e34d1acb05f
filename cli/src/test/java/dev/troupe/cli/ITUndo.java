package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** {@code troupe undo} against a node with its controllers. */
class ITUndo {
    private static final String WEB = """
        {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: %s},
         spec: {replicas: 0, selector: {matchLabels: {app: web}},
                template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: '%s'}]}}}}""";
    private static final String MAP =
            "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, namespace: %s}, data: {%s}}";

    private static UndoCluster cluster;
    private static UndoCluster.User admin;
    private static UndoCluster.User alice;
    private static UndoCluster.User bob;

    @BeforeAll
    static void start() throws Exception {
        cluster = new UndoCluster();
        admin = cluster.admin;
        alice = cluster.alice;
        bob = cluster.bob;
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    private static String ends(int exitCode, Terminal.Outcome outcome) {
        String text = outcome.output() + outcome.errors();
        assertThat(outcome.exitCode()).as(text).isEqualTo(exitCode);
        return text;
    }

    private static String after(String words, String text) {
        return text.substring(text.indexOf(words) + words.length())
                .lines()
                .findFirst()
                .orElseThrow();
    }

    private static String field(String kind, String namespace, String name, String pointer) throws IOException {
        return admin.get(kind, namespace, name).orThrow(name).body().at(pointer).asText();
    }

    private static String image(String namespace) throws IOException {
        return field("Deployment", namespace, "web", "/spec/template/spec/containers/0/image");
    }

    @Test
    void theServerWritesOnlyThePlanThatItHasShown() throws IOException {
        admin.namespace("page");
        admin.apply("test", WEB.formatted("page", "web:1"));
        admin.apply("test", MAP.formatted("notes", "page", "a: one"));
        ObjectNode call = Json.object().put("namespace", "page").put("to", Long.toString(cluster.now()));
        alice.patch("Deployment", "page", "web", "{spec: {template: {spec: {containers: [{name: web, image: b}]}}}}");
        alice.patch("ConfigMap", "page", "notes", "{data: {a: two}}");
        ObjectNode shown = admin.undo(call);
        bob.patch("ConfigMap", "page", "notes", "{data: {a: three}}");

        call.put("confirmed", Json.text(shown, "plan"));
        assertThat(admin.undo(call).path("written").asBoolean()).isFalse();
        assertThat(image("page")).isEqualTo("b");

        call.setAll(Json.child(shown, "pinned"));
        assertThat(admin.undo(call).path("steps").findValuesAsText("result")).containsExactly("conflict", "done");
        assertThat(image("page")).isEqualTo("web:1");
        assertThat(field("ConfigMap", "page", "notes", "/data/a")).isEqualTo("three");
    }

    @Test
    void givesTheDeclaredStateOfAMomentAfterRandomChanges() throws IOException {
        long seed = Long.getLong("troupe.random.seed", 1);
        System.out.println("ITUndo: seed " + seed);
        Random random = new Random(seed);
        admin.namespace("random");
        RandomChanges changes = new RandomChanges(cluster, "random", random);
        Map<Long, Map<String, JsonNode>> states = new LinkedHashMap<>();
        changes.make(15);
        for (int round = 0; round < Integer.getInteger("troupe.undo.rounds", 4); round++) {
            states.put(cluster.now(), changes.state());
            changes.make(25);
            // Also to before earlier undos, and to states that they have left behind.
            states.put(cluster.now(), changes.state());
            long moment = List.copyOf(states.keySet()).get(random.nextInt(states.size() - 1));
            if (round % 4 == 3) {
                bob.delete("Namespace", "", "random");
            }
            String plan = ends(0, admin.undo("-n random --yes --delete-data --to " + moment));
            assertThat(changes.state()).as("seed %d:%n%s", seed, plan).isEqualTo(states.get(moment));
            assertThat(ends(0, admin.undo("-n random --to " + moment))).contains("Nothing to undo.");
        }
    }

    @Test
    void undoesTheLastChangeAndThenTheUndo() throws IOException {
        admin.namespace("last");
        admin.apply("helm", WEB.formatted("last", "web:1"));
        alice.patch(
                "Deployment", "last", "web", "{spec: {template: {spec: {containers: [{name: web, image: 'web:2'}]}}}}");

        assertThat(ends(0, bob.undo("deploy/web -n last --dry-run")))
                .contains(
                        "~ deployments.apps/last/web  (undoes alice)\n    spec.template.spec.containers[web].image: web:2 → web:1\n");
        assertThat(ends(1, bob.undo("deploy/web -n last"))).contains("nothing was changed", "--yes");
        assertThat(image("last")).isEqualTo("web:2");
        JsonNode report = Json.read(bob.undo("deploy/web -n last --yes -o json").output());
        assertThat(report.at("/steps/0/result").asText()).isEqualTo("done");
        assertThat(image("last")).isEqualTo("web:1");
        assertThat(ends(0, bob.undo(report.path("repeat").asText()))).contains("Nothing to undo.");
        ends(0, bob.undo("deploy/web -n last --yes"));
        assertThat(image("last")).isEqualTo("web:2");
        ends(0, bob.undo("deploy/web -n last --yes"));

        assertThat(admin.tryApply("helm", WEB.formatted("last", "web:3")).ok())
                .as("helm has its field again")
                .isTrue();
    }

    @Test
    void theCommandThatUndoesAnUndoMayDeleteWhatHasComeBack() throws IOException {
        admin.namespace("back");
        admin.apply("test", """
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: back},
                 spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}""");
        long since = cluster.now() + 1;
        alice.delete("PersistentVolumeClaim", "back", "data");

        String reverse = after("To undo this: ", ends(0, admin.undo("-n back --user alice --yes --since " + since)));

        assertThat(reverse).endsWith(" --delete-data");
        assertThat(ends(0, admin.undo(reverse + " --yes"))).contains("- persistentvolumeclaims/back/data");
    }

    @Test
    void leavesLaterChangesOfOthersAndReportsConflicts() throws IOException {
        admin.namespace("user");
        admin.apply("test", MAP.formatted("c", "user", "a: old, b: old, c: old"));
        admin.apply("test", MAP.formatted("lost", "user", "a: old"));
        long since = cluster.now() + 1;
        alice.patch("ConfigMap", "user", "c", "{data: {a: alice, b: alice}}");
        alice.apply("test", MAP.formatted("own", "user", ""));
        alice.apply("test", MAP.formatted("shared", "user", ""));
        alice.delete("ConfigMap", "user", "lost");
        alice.namespace("user-new");
        bob.apply("test", MAP.formatted("bobs", "user-new", ""));
        bob.patch("ConfigMap", "user", "c", "{data: {b: bob, c: bob}}");
        bob.patch("ConfigMap", "user", "shared", "{data: {b: bob}}");

        String text = ends(3, admin.undo("--user alice --yes --delete-data --since " + since));

        assertThat(text)
                .contains(
                        "Conflict: configmaps/user/c: data.b was changed later by bob",
                        "Conflict: configmaps/user/shared: it is not deleted",
                        "Conflict: namespaces/user-new: it is not deleted, because it would take configmaps/user-new/bobs");
        assertThat(admin.get("ConfigMap", "user", "c").body().path("data"))
                .hasToString("{\"a\":\"old\",\"b\":\"bob\",\"c\":\"bob\"}");
        assertThat(field("ConfigMap", "user", "lost", "/data/a")).isEqualTo("old");
        assertThat(admin.get("ConfigMap", "user", "own").missing()).isTrue();
        assertThat(ends(3, admin.undo("--user alice --since " + since)))
                .contains("Nothing to write.")
                .doesNotContain("data.a", "lost");
        ends(0, admin.undo(after("To undo this: ", text) + " --yes"));
        assertThat(field("ConfigMap", "user", "c", "/data/a")).isEqualTo("alice");
        assertThat(admin.get("ConfigMap", "user", "own").ok()).isTrue();
    }

    @Test
    void finishesADeletedNamespaceThatWasRefusedHalfWay() throws IOException {
        admin.namespace("shop");
        String uid = admin.apply("helm", WEB.formatted("shop", "web:1"))
                .at("/metadata/uid")
                .asText();
        admin.apply(
                "test",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: owned, namespace: shop, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: %s}]}}"
                        .formatted(uid));
        admin.apply(
                "test",
                "{apiVersion: v1, kind: Secret, metadata: {name: db, namespace: shop}, data: {password: c2VjcmV0}}");
        admin.apply(
                "test",
                "{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: shop}, imagePullSecrets: [{name: db}]}");
        String address = admin.apply(
                        "test",
                        "{apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop}, spec: {selector: {app: web}, ports: [{port: 80}]}}")
                .at("/spec/clusterIP")
                .asText();
        refuse("freeze", "CREATE", "deployments", "request.namespace == 'shop'");
        bob.api.delete(UndoCluster.path("Namespace", "", "shop")).send().orThrow("shop");

        assertThat(ends(1, admin.undo("ns/shop --yes")))
                .contains(
                        "+ namespaces/shop  (undoes bob)",
                        "Refused: deployments.apps/shop/web",
                        "frozen",
                        "it needs deployments.apps/shop/web",
                        "is not finished")
                .doesNotContain("replicasets", "endpoints", "kube-root-ca", "c2VjcmV0");
        admin.delete("ValidatingAdmissionPolicyBinding", "", "freeze");
        ends(0, admin.undo("ns/shop --yes"));

        assertThat(field("ConfigMap", "shop", "owned", "/metadata/ownerReferences/0/uid"))
                .isEqualTo(field("Deployment", "shop", "web", "/metadata/uid"));
        assertThat(field("Secret", "shop", "db", "/data/password")).isEqualTo("c2VjcmV0");
        assertThat(field("ServiceAccount", "shop", "default", "/imagePullSecrets/0/name"))
                .isEqualTo("db");
        assertThat(field("Service", "shop", "web", "/spec/clusterIP")).isEqualTo(address);
        assertThat(field("Namespace", "", "shop", "/metadata/annotations/troupe.dev~1undoing"))
                .isEmpty();
        assertThat(admin.tryApply("helm", WEB.formatted("shop", "web:2")).ok()).isTrue();
    }

    @Test
    void finishesADeletionAndAReplacementThatWereRefusedHalfWay() throws IOException {
        admin.namespace("replaced");
        admin.apply("test", MAP.formatted("c", "replaced", "a: old"));
        long since = cluster.now() + 1;
        alice.patch("ConfigMap", "replaced", "c", "{immutable: true, data: {a: new}}");
        alice.namespace("guarded");
        alice.apply("test", MAP.formatted("c", "guarded", ""));
        String command = "--yes --delete-data --user alice --since " + since;
        refuse(
                "guard",
                "CREATE, DELETE",
                "configmaps",
                "request.name == 'c' && (request.operation == 'DELETE' ? request.namespace == 'guarded'"
                        + " : request.namespace == 'replaced' && !(has(request.dryRun) && request.dryRun))");
        awaitGuard(true);

        assertThat(ends(3, admin.undo("--dry-run --user alice --since " + since)))
                .contains("Conflict: namespaces/guarded: it is skipped");
        assertThat(ends(1, admin.undo(command)))
                .contains(" --delete-data")
                .contains(
                        "Refused: configmaps/replaced/c: it was deleted, but not created again",
                        "Refused: namespaces/guarded: it is not deleted, because it would take configmaps/guarded/c");
        assertThat(field("Namespace", "", "guarded", "/metadata/deletionTimestamp"))
                .isEmpty();
        admin.delete("ValidatingAdmissionPolicyBinding", "", "guard");
        awaitGuard(false);
        assertThat(ends(0, admin.undo(command))).contains("Undone: 3 of 3.");
        assertThat(field("ConfigMap", "replaced", "c", "/data/a")).isEqualTo("old");
    }

    private static void awaitGuard(boolean refuses) {
        String path = UndoCluster.path("ConfigMap", "guarded", "c") + "?dryRun=All";
        await().atMost(UndoCluster.TIMEOUT)
                .until(() -> admin.api.delete(path).send().ok() != refuses);
    }

    private static void refuse(String name, String operation, String resource, String condition) throws IOException {
        admin.apply("test", """
            {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: %s},
             spec: {matchConstraints: {resourceRules: [{apiGroups: ['*'], apiVersions: [v1], operations: [%s], resources: [%s]}]},
                    validations: [{expression: "!(%s)", message: frozen}]}}""".formatted(name, operation, resource, condition));
        admin.apply(
                "test",
                "{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: %1$s}, spec: {policyName: %1$s, validationActions: [Deny]}}"
                        .formatted(name));
    }

    @Test
    void bringsBackAKindWithItsObjects() throws IOException {
        admin.namespace("kinds");
        admin.apply("test", """
            {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: widgets.undo.example},
             spec: {group: undo.example, scope: Namespaced, names: {kind: Widget, plural: widgets}, versions: [{name: v1, served: true,
                    storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}""");
        await().atMost(UndoCluster.TIMEOUT)
                .until(() -> admin.tryApply(
                                "test",
                                "{apiVersion: undo.example/v1, kind: Widget, metadata: {name: w, namespace: kinds}, spec: {size: 7}}")
                        .ok());
        long moment = cluster.now();
        bob.delete("CustomResourceDefinition", "", "widgets.undo.example");
        await().atMost(UndoCluster.TIMEOUT)
                .until(() -> admin.api.get("/apis/undo.example/v1").send().missing());

        assertThat(ends(3, admin.undo("-n kinds --to " + moment)))
                .contains("Cannot come back: widgets.undo.example/kinds/w: its kind no longer exists");
        assertThat(ends(3, admin.undo("widgets.undo.example/w -n kinds")))
                .contains("troupe undo crd/widgets.undo.example");
        ends(0, admin.undo("crd/widgets.undo.example --yes"));
        assertThat(field("Widget", "kinds", "w", "/spec/size")).isEqualTo("7");
    }

    @Test
    void staysWithinTheRightsOfItsUser() throws IOException {
        UndoCluster.User carol = cluster.add("carol");
        admin.apply(
                "test",
                "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: past}, rules: [{verbs: [get], nonResourceURLs: ['/troupe/*']}]}");
        admin.apply(
                "test",
                "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: past}, roleRef: {kind: ClusterRole, name: past}, subjects: [{kind: User, name: carol}]}");
        admin.namespace("rights");
        admin.apply(
                "test",
                "{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: carol, namespace: rights}, roleRef: {kind: ClusterRole, name: edit}, subjects: [{kind: User, name: carol}]}");
        admin.apply(
                "test",
                "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q, namespace: rights}, spec: {hard: {pods: 1}}}");
        for (String name : List.of("changed", "labelled", "deleted")) {
            admin.apply(
                    "test",
                    "{apiVersion: v1, kind: Secret, metadata: {name: %s, namespace: rights}, data: {k: b2xk}}"
                            .formatted(name));
        }
        await().atMost(UndoCluster.TIMEOUT)
                .until(() -> carol.get("Secret", "rights", "changed").ok());
        long moment = cluster.now();
        bob.patch("Secret", "rights", "changed", "{data: {k: bmV3}}");
        bob.patch("Secret", "rights", "labelled", "{metadata: {labels: {a: b}}}");
        bob.delete("Secret", "rights", "deleted");
        bob.patch("ResourceQuota", "rights", "q", "{spec: {hard: {pods: 2}}}");

        assertThat(ends(1, carol.undo("-n rights --yes --to " + moment)))
                .contains(
                        "Cannot come back: secrets/rights/changed: only administrators",
                        "Cannot come back: secrets/rights/deleted",
                        "! the cluster would refuse this now",
                        "Refused: resourcequotas/rights/q");
        assertThat(field("Secret", "rights", "labelled", "/metadata/labels/a")).isEmpty();
        assertThat(field("Secret", "rights", "labelled", "/data/k")).isEqualTo("b2xk");
        assertThat(carol.api
                        .get("/troupe/versions?since=1")
                        .send()
                        .text()
                        .lines()
                        .skip(1)
                        .map(Json::read))
                .filteredOn(line -> Json.text(line, "resource").equals("secrets"))
                .allSatisfy(line -> assertThat(Json.text(line, "namespace")).isEqualTo("rights"))
                .filteredOn(line -> !Json.text(line, "name").equals("labelled"))
                .isNotEmpty()
                .noneMatch(line -> line.toString().contains("b2xk"));
        assertThat(ends(1, carol.undo("ns/default"))).contains("there is no history");
        assertThat(ends(0, admin.undo("-n rights --yes -o json --exclude secret/deleted --to " + moment)))
                .contains("data.k", "it is excluded")
                .doesNotContain("b2xk", "bmV3");
        assertThat(field("Secret", "rights", "changed", "/data/k")).isEqualTo("b2xk");
    }

    @Test
    void aPeriodWithoutChangesNeedsNoConfirmation() {
        assertThat(ends(0, admin.undo("--user nobody --since 0s"))).contains("Nothing to undo.");
    }

    @Test
    void refusesWhatItCannotMean() {
        assertThat(ends(1, admin.undo("-n default --yes --to 2001-01-01"))).contains("history begins at revision");
        assertThat(ends(1, admin.undo("-n default --yes"))).contains("--to MOMENT");
        assertThat(ends(1, admin.undo("--to 1m"))).contains("say what to undo");
        assertThat(ends(1, admin.undo("--user= --since 1m"))).contains("--user is empty");
        assertThat(ends(1, admin.undo("--user alice"))).contains("--user needs --since");
        assertThat(ends(1, admin.undo("deploy/none"))).contains("there is no history of deploy/none");
        assertThat(ends(1, admin.undo("ns/kube-system"))).contains("no person has changed");
        assertThat(ends(1, admin.undo("--since 1 --exclude pcv"))).contains("--exclude pcv matches no object");
    }
}
