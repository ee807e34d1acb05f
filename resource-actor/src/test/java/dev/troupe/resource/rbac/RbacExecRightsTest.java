package dev.troupe.resource.rbac;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.engine.pod.PodStrategy;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.pod.SnapshotHooks;
import dev.troupe.rbac.RbacIndex;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who may set the snapshot hooks of a pod. Alice may run commands in the pods of shop, and Bob may not. */
class RbacExecRightsTest {
    private static final ResourceKey POD = new ResourceKey(Resources.PODS, "shop", "db");
    private static final String REFUSAL = "user \"bob\" cannot create resource \"pods/exec\"";

    private final ManualClock clock = new ManualClock();
    private final InMemoryCluster cluster = new InMemoryCluster(clock);

    @BeforeEach
    void createPodWithHookAsBob() {
        cluster.create((ObjectNode) Json.read("""
                {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "metadata": {"namespace": "shop", "name": "exec"},
                 "rules": [{"apiGroups": [""], "resources": ["pods/exec"], "verbs": ["create"]}]}"""));
        cluster.create((ObjectNode) Json.read("""
                {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "RoleBinding", "metadata": {"namespace": "shop", "name": "exec"},
                 "roleRef": {"kind": "Role", "name": "exec"}, "subjects": [{"kind": "User", "name": "alice"}]}"""));
        cluster.use(Resources.PODS, PodStrategy.of(new RbacExecRights(new RbacIndex(cluster))));
        ObjectNode pod = Builders.pod("shop", "db").tree();
        pod.withObject("/metadata/annotations")
                .put(SnapshotHooks.BEFORE, "sync")
                .put("note", "other");
        write(new WriteRequest.Create(POD, pod, as("bob")));
    }

    private WriteOptions as(String user) {
        return WriteOptions.internal(new UserInfo(user, List.of()), "test", clock.instant());
    }

    private void write(WriteRequest request) {
        cluster.write(request).toCompletableFuture().join();
    }

    private void annotate(String user, String annotation, String value) {
        ObjectNode patch = Json.object();
        patch.withObject("/metadata/annotations").put(annotation, value);
        write(new WriteRequest.Patch(POD, "", WriteRequest.PatchType.MERGE, Json.write(patch), as(user)));
    }

    @Test
    void aNewCommandOrAnotherContainerNeedsTheRightToExec() {
        for (String annotation : List.of(SnapshotHooks.BEFORE, SnapshotHooks.AFTER, SnapshotHooks.CONTAINER)) {
            assertThatThrownBy(() -> annotate("bob", annotation, "other")).hasMessageContaining(REFUSAL);
            annotate("alice", annotation, "other");
            assertThat(cluster.existing(POD).metadata().annotation(annotation)).isEqualTo("other");
        }
    }

    @Test
    void otherChangesAndTheRemovalOfAHookDoNot() {
        annotate("bob", "note", "changed");
        annotate("bob", SnapshotHooks.BEFORE, "");
        assertThat(cluster.existing(POD).metadata().annotations())
                .containsEntry("note", "changed")
                .containsEntry(SnapshotHooks.BEFORE, "");
    }

    @Test
    void theResultCountsAndNotTheFormOfTheRequest() {
        byte[] copy = """
                [{"op": "copy", "from": "/metadata/annotations/note", "path": "/metadata/annotations/local.troupe.dev~1after-snapshot"}]
                """.getBytes(StandardCharsets.UTF_8);
        assertThatThrownBy(() -> write(new WriteRequest.Patch(POD, "", WriteRequest.PatchType.JSON, copy, as("bob"))))
                .hasMessageContaining(REFUSAL);
        ObjectNode binding = Json.object();
        binding.putObject("target").put("name", "node-1");
        binding.withObject("/metadata/annotations").put(SnapshotHooks.AFTER, "other");
        assertThatThrownBy(() -> write(new WriteRequest.Update(POD, "binding", binding, as("bob"))))
                .hasMessageContaining(REFUSAL);
    }
}
