package dev.troupe.apicommands.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.apicommands.upgrade.UpgradeFacts.Node;
import dev.troupe.host.process.Subprocess;
import dev.troupe.protocol.journal.SchemaState;
import dev.troupe.version.TroupeVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UpgradePreviewTest {
    private static final SchemaState OLD = new SchemaState(4, 6, 0, 5, List.of("5 live objects", "6 secret keys"));
    private static final SchemaState CURRENT = new SchemaState(6, 6, 0, 5, List.of());

    private static String plan(boolean isLocal, List<Node> nodes, SchemaState schema, String... exclusivePods) {
        return String.join(
                "\n",
                UpgradePreview.lines(new UpgradeFacts(
                        "0.2.0", isLocal, nodes, Optional.of(schema), List.of(exclusivePods), List.of())));
    }

    @Test
    void controlNodesComeFirstAndAMigrationNeedsABackup() {
        List<Node> nodes = List.of(
                new Node("k02", false, "", false),
                new Node("k01", true, "0.1.0", false),
                new Node("k03", true, "", false));
        assertThat(plan(false, nodes, OLD, "shop/db-0")).isEqualTo("""
            installed: Troupe 0.2.0
            k01 (control): 0.1.0
            k03 (control): a version before it was reported
            k02 (worker): a version before it was reported
            database: schema 4, would be migrated to 6 (5 live objects, 6 secret keys)

            Steps:
              1. On a control node, with the program that prints this plan: troupe backup FILE
              2. On every machine: systemctl stop troupe
              3. Install the new version and run systemctl start troupe, one machine after the other: k01, k03, k02
              4. Once you do not want to go back: troupe upgrade finish

            What clients notice:
              The API does not answer from the stop until the first control node runs again. Watches resume then.
              Containers keep running. Until its node runs again, a pod has no logs and exec.
              Its DNS queries are answered meanwhile.
              Exclusive pods stop and start again if a restart takes longer than troupe.lease.restart-grace: shop/db-0

            Going back: only with the backup of step 1, because the database is migrated. What is written after the\
             upgrade is lost then""");
    }

    @Test
    void withoutAMigrationOneNodeFollowsTheOther() {
        List<Node> nodes = List.of(
                new Node("k02", false, "0.1.0", false),
                new Node("k01", true, "0.1.0", false),
                new Node("k03", true, "0.2.0", true));
        assertThat(plan(false, nodes, CURRENT)).isEqualTo("""
            installed: Troupe 0.2.0
            k01 (control): 0.1.0
            k03 (control): 0.2.0, another build
            k02 (worker): 0.1.0
            database: schema 6, stays

            Steps:
              1. On a control node, with the program that prints this plan: troupe backup FILE
              2. Install the new version and run systemctl restart troupe, one node after the other: k01, k03, k02.\
             Wait until each is Ready
              3. Once you do not want to go back: troupe upgrade finish

            What clients notice:
              The API answers all the time. Watches through a node that stops resume at another one.
              Containers keep running. Until its node runs again, a pod has no logs and exec.
              Its DNS queries are answered meanwhile.

            Going back: possible with the same steps, until you run troupe upgrade finish""");
    }

    @Test
    void bothVersionsUseADatabaseThatIsMigratedByOneStep() {
        SchemaState behind = new SchemaState(5, 6, 5, 5, List.of("6 secret keys"));
        assertThat(plan(false, List.of(new Node("k01", true, "0.1.0", false)), behind))
                .contains(
                        "database: schema 5, would be migrated to 6 (6 secret keys)\n",
                        "systemctl restart troupe, one node after the other: k01.",
                        "Going back: possible with the same steps, until you run troupe upgrade finish");
    }

    @Test
    void theSharedDatabaseOfALocalClusterIsNotRestarted() {
        Node first = new Node("node-1", true, "0.1.0", false);
        assertThat(plan(true, List.of(first, new Node("node-2", true, "0.1.0", false)), CURRENT))
                .contains("keeps its version of PostgreSQL until troupe down and troupe up");
        assertThat(plan(true, List.of(first), CURRENT)).doesNotContain("PostgreSQL");
    }

    @Test
    void anOlderVersionGoesBackUntilTheUpgradeIsFinished() {
        List<Node> nodes = List.of(new Node("node-1", true, "0.4.0", true));
        assertThat(plan(true, nodes, new SchemaState(7, 6, 6, 5, List.of())))
                .contains("database: schema 7, the installed version knows 6\n", "  2. troupe node stop NAME");
        assertThat(plan(true, nodes, new SchemaState(7, 6, 7, 5, List.of())))
                .contains("The upgrade to a newer version is finished, so the installed version cannot start")
                .doesNotContain("Steps");
    }

    @Test
    void anUpgradeIsCompleteWhenAllNodesRunTheInstalledVersion() {
        List<Node> nodes = List.of(
                new Node("a", true, "0.2.0", false),
                new Node("b", true, "0.2.0", true),
                new Node("c", false, "0.1.0", false));
        assertThat(UpgradePreview.othersThanInstalled(
                        new UpgradeFacts("0.2.0", true, nodes, Optional.of(CURRENT), List.of(), List.of())))
                .containsExactly("b", "c");
    }

    @Test
    void anotherBuildOfTheSameVersionIsAnUpgradeToo() {
        assertThat(plan(true, List.of(new Node("node-1", true, "0.2.0", true)), CURRENT))
                .contains(
                        "node-1 (control): 0.2.0, another build\n",
                        "  2. troupe node stop NAME, then troupe node start NAME, one node after the other: node-1.",
                        "  The API does not answer while the only control node restarts.");
    }

    @Test
    void saysWhenThereIsNothingToDo() {
        assertThat(plan(true, List.of(new Node("node-1", true, "0.2.0", false)), CURRENT))
                .endsWith("\n\nNothing to do: every node runs the installed version.");
    }

    @Test
    void readsWhatNodesReport() {
        JsonNode nodes = Json.read("""
            {"items":[{"metadata":{"name":"a","labels":{"node-role.kubernetes.io/control-plane":""},
                        "annotations":{"troupe.dev/version":"0.1.0"}}},
                      {"metadata":{"name":"b"}}]}""");
        JsonNode pods = Json.read("""
            {"items":[{"metadata":{"name":"web","namespace":"shop"}},
                      {"metadata":{"name":"db-0","namespace":"shop","annotations":{"troupe.dev/exclusive":"true"}}}]}""");
        UpgradeFacts facts = UpgradeReader.facts(nodes, pods, false, Optional.of(CURRENT), name -> name.equals("b"));
        assertThat(facts.nodes()).containsExactly(new Node("a", true, "0.1.0", false), new Node("b", false, "", true));
        assertThat(facts.exclusivePods()).containsExactly("shop/db-0");
    }

    private static String planBesideAnOldNode(String readiness) {
        JsonNode nodes = Json.read("""
            {"items":[{"metadata":{"name":"old"},
                       "status":{"nodeInfo":{"kubeletVersion":"v1.36.0-troupe"},"conditions":[{"type":"Ready","status":"%s"}]}},
                      {"metadata":{"name":"new","annotations":{"troupe.dev/version":"0.2.0"}},
                       "status":{"nodeInfo":{"kubeletVersion":"v1.36.0-troupe"},"conditions":[{"type":"Ready","status":"True"}],
                                 "declaredFeatures":["TroupeClusterVersion7"]}}]}""".formatted(readiness));
        UpgradeFacts facts = UpgradeReader.facts(nodes, Json.object(), true, Optional.of(CURRENT), _ -> false);
        return String.join("\n", UpgradePreview.lines(facts));
    }

    @Test
    void besideARetiredNodeAllNodesStop() {
        assertThat(planBesideAnOldNode("True"))
                .contains(
                        "These nodes run a Troupe older than 0.5.0: old. ",
                        "or upgrade node by node to 0.5.0 first",
                        "database: schema 6, stays\n",
                        "  3. troupe up, which starts old, new\n",
                        "  All pods end with troupe down",
                        "Going back: only with a backup that the old version has written")
                .doesNotContain("one node after the other");
    }

    @Test
    void theIngressesOfRetiredMachinesMayBeDown() {
        List<Node> nodes = List.of(new Node("k01", true, "0.1.0", false));
        UpgradeFacts facts = new UpgradeFacts("0.2.0", false, nodes, Optional.of(CURRENT), List.of(), List.of("k01"));
        assertThat(UpgradePreview.lines(facts))
                .contains("  A node with a Troupe older than 0.5.0 may serve no Ingresses meanwhile.");
    }

    @Test
    void aRetiredNodeThatIsAwayDoesNotStopTheOthers() {
        assertThat(planBesideAnOldNode("Unknown"))
                .contains("one node after the other")
                .doesNotContain("older than");
    }

    @Test
    void theVersionNamesItsCommit() throws Exception {
        String[] parts = TroupeVersion.TEXT.split("\\+", -1);
        assertThat(Files.readString(Path.of("pom.xml"))).contains("<version>" + parts[0] + "</version>");
        boolean hasCommit = Files.exists(Path.of("../../.git"))
                && Subprocess.run("git", "-c", "safe.directory=*", "rev-parse", "--verify", "HEAD")
                        .ok();
        assertThat(parts[1]).matches(hasCommit ? "\\d{14}\\.g[0-9a-f]{8,}(\\.changed)?" : "0\\.unknown");
    }

    @Test
    void namesTheIngressesThatChange() {
        JsonNode classes = Json.read("""
            {"items":[{"metadata":{"name":"troupe"},"spec":{"controller":"troupe.dev/ingress"}},
                      {"metadata":{"name":"nginx"},"spec":{"controller":"k8s.io/ingress-nginx"}}]}""");
        String ingress = """
            {"items":[{"metadata":{"namespace":"shop","name":"admin","annotations":{"nginx.org/%s":"x"}},
                       "spec":{"ingressClassName":"%s","defaultBackend":{}}}]}""";
        assertThat(ChangedIngresses.lines(classes, Json.read(ingress.formatted("basic-auth-secret", "troupe"))))
                .contains(
                        "  shop/admin: its paths answer 403, because Troupe does not obey nginx.org/basic-auth-secret");
        assertThat(ChangedIngresses.lines(classes, Json.read(ingress.formatted("basic-auth-secret", "nginx"))))
                .isEmpty();
        assertThat(ChangedIngresses.lines(classes, Json.read(ingress.formatted("hsts", "troupe"))))
                .isEmpty();
        String certified = ingress.formatted("issuer", "troupe").replace("nginx.org", "cert-manager.io");
        assertThat(ChangedIngresses.lines(classes, Json.read(certified))).contains("  shop/admin");
        String obeyed =
                ingress.formatted("upstream-vhost", "troupe").replace("nginx.org", "nginx.ingress.kubernetes.io");
        assertThat(ChangedIngresses.lines(classes, Json.read(obeyed))).contains("  shop/admin: upstream-vhost");
        String asking = obeyed.replace("upstream-vhost\":\"x", "auth-url\":\"http://login.sso.svc/");
        assertThat(ChangedIngresses.lines(classes, Json.read(asking))).contains("  shop/admin: sso/login");
    }
}
