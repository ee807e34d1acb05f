package dev.troupe.history.undo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.OwnTrustBundles;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.undoplanner.plan.UndoPlan;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Plans for migrated custom objects, taint rules, trust bundles and requests for certificates. */
class UndoOfSpecialKindsTest extends UndoRows {
    private UndoPlan undoBeforeMigration(String first, String changed, String migrated) throws IOException {
        String widget = "widgets.example.com/n/a";
        String migrator =
                UserInfo.controller("storage-version-migrator-controller").user();
        lines.clear();
        row("", "", widget, "apiVersion: example.com/v1, spec: " + first);
        row("alice", "UPDATED", widget, "apiVersion: example.com/v1, spec: " + changed);
        row(migrator, "UPDATED", widget, "apiVersion: example.com/v2, spec: " + migrated);
        return undo("alice");
    }

    @Test
    void reachesBackOverAMigrationOnlyIfItHasKeptTheFields() throws IOException {
        UndoPlan plan = undoBeforeMigration("{size: 1}", "{size: 2}", "{size: 2, mode: fast}");
        assertThat(spec(plan)).isEqualTo("{size:1,mode:fast}");
        assertThat(plan.steps().getFirst().wanted().path("apiVersion").asText()).isEqualTo("example.com/v2");
        assertThat(undoBeforeMigration("{size: 1}", "{size: 2}", "{count: 2}").steps())
                .isEmpty();
        assertThat(undoBeforeMigration("{size: 1}", "{size: 2}", "{size: 2048}").steps())
                .isEmpty();
        assertThat(undoBeforeMigration("{ports: [{a: 1, old: x}]}", "{ports: [{a: 1}]}", "{ports: [{a: 1}]}")
                        .steps())
                .isEmpty();
        assertThat(undoBeforeMigration("{size: 1, old: x}", "{size: 1}", "{size: 1}")
                        .steps())
                .isEmpty();
    }

    @Test
    void aTaintRuleComesBackWithoutItsTime() throws IOException {
        String rule = "spec: {taint: {effect: NoExecute, timeAdded: '2026-01-01T00:00:00Z'}}";
        row("", "", "devicetaintrules.resource.k8s.io//a", rule);
        row("alice", "DELETED", "devicetaintrules.resource.k8s.io//a", rule);
        assertThat(spec(undo("alice"))).isEqualTo("{taint:{effect:NoExecute}}");
    }

    @Test
    void bringsBackTheTrustBundlesOfUsersButNoRequestsOfNodes() throws IOException {
        String own = ResourceKey.clusterScoped(Resources.CLUSTER_TRUST_BUNDLES, "example.com:one:a")
                .path();
        String request = "podcertificaterequests.certificates.k8s.io/n/a";
        for (String path : List.of(own, OwnTrustBundles.PODS.path(), request)) {
            row("", "", path, "spec: {}");
            row("ann", "DELETED", path, "spec: {}");
        }
        assertThat(undo("ann").steps()).extracting(step -> step.key().name()).containsExactly("example.com:one:a");
    }
}
