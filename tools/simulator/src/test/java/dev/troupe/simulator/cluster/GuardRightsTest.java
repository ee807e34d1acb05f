package dev.troupe.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Bob may change the workload and its Secret, and nothing else. */
class GuardRightsTest extends GuardedWeb {
    GuardRightsTest(@TempDir Path folder) {
        super(folder);
        create("""
                {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"name":"bob","namespace":"default"},
                 "rules":[{"apiGroups":["","apps"],"resources":["*"],"verbs":["*"]}]}""");
        create("""
                {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"RoleBinding","metadata":{"name":"bob","namespace":"default"},
                 "roleRef":{"kind":"Role","name":"bob"},"subjects":[{"kind":"User","name":"bob"}]}""");
    }

    private void asBob(String patch) {
        cluster.control()
                .nodes()
                .getFirst()
                .admitted()
                .write(new WriteRequest.Patch(
                        WEB,
                        "",
                        WriteRequest.PatchType.MERGE,
                        Json.write(Json.read(patch)),
                        WriteOptions.internal(BOB, "bob", world.instant())));
        pass(2);
    }

    @Test
    void aTenantWhoAskedBeforeTheChangeGetsASecretBack() {
        deploy(RESTART, "server:1");
        asBob("{\"metadata\":{\"annotations\":{" + GUARD + "}}}");
        patch(SECRET, "{\"stringData\":{\"P\":\"bad-2\"}}");
        pass(120);
        assertThat(reason()).isEqualTo("Undone");
    }

    @Test
    void aTenantWhoAsksAfterTheChangeGetsNoSecretBack() {
        patch(
                ResourceKey.clusterScoped(Resources.NAMESPACES, "default"),
                "{\"metadata\":{\"annotations\":{" + GUARD + "}}}");
        deploy(RESTART, "server:1");
        patch(SECRET, "{\"stringData\":{\"P\":\"bad-2\"}}");
        pass(2);
        asBob("{\"metadata\":{\"annotations\":{" + GUARD + "}}}");
        pass(120);

        assertThat(reason()).isEqualTo("UndoFailed");
        assertThat(message()).contains("Secret app has changed, and only administrators");
    }

    @Test
    void undoesAlsoWhatItCannotPause() {
        deploy(GUARD + ",\"argocd.argoproj.io/tracking-id\":\"shop:apps/Deployment:default/web\"", "server:1");
        patch(
                ResourceKey.clusterScoped(Resources.NAMESPACES, "default"),
                "{\"metadata\":{\"annotations\":{\"troupe.dev/guard-pause-sync\":\"true\"}}}");
        asBob(DEPLOYMENT.formatted("", "errors:2"));
        pass(90);
        assertThat(image()).isEqualTo("server:1");
        assertThat(message()).contains("The sync is not paused");
    }
}
