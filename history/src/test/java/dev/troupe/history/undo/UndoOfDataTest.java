package dev.troupe.history.undo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.ResourceKey;
import dev.troupe.undoplanner.plan.DataGuard;
import dev.troupe.undoplanner.plan.Step;
import dev.troupe.undoplanner.plan.Timeline;
import dev.troupe.undoplanner.plan.UndoPlan;
import dev.troupe.undoplanner.plan.UndoPlanner;
import dev.troupe.undoplanner.plan.UndoSelection;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An undo destroys data only if it is told to. */
class UndoOfDataTest extends UndoRows {
    private static final UndoSelection EVERYTHING = new UndoSelection(0, Long.MAX_VALUE, "", null);

    private UndoPlan plan(UndoSelection selection) {
        return UndoPlanner.plan(Timeline.of(lines), selection, List.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            persistentvolumeclaims      | spec: {}
            secrets                     | type: Opaque
            databases.example.com       | spec: {}
            statefulsets.apps           | spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}}
            """)
    void dataStaysUnlessItsObjectIsNamed(String resource, String content) throws IOException {
        ResourceKey data = new ResourceKey(resource, "shop", "db");
        ResourceKey map = new ResourceKey("configmaps", "shop", "conf");
        ResourceKey namespace = ResourceKey.clusterScoped("namespaces", "shop");
        row("alice", "CREATED", namespace.path(), "spec: {}");
        row("alice", "CREATED", data.path(), content);
        row("alice", "CREATED", map.path(), "data: {}");

        UndoPlan plan = plan(EVERYTHING);
        assertThat(plan.steps()).extracting(Step::key).containsExactly(map);
        assertThat(plan.notes())
                .hasSize(2)
                .allSatisfy(note -> assertThat(note.message()).contains("--delete-data"));
        assertThat(new UndoReport(EVERYTHING, plan, Map.of()).exitCode()).isEqualTo(3);

        assertThat(plan(new UndoSelection(0, Long.MAX_VALUE, "", data)).steps())
                .extracting(Step::key)
                .containsExactly(data);
        assertThat(UndoPlanner.plan(Timeline.of(lines), EVERYTHING, List.of(), new DataGuard(null, true))
                        .steps())
                .extracting(Step::key)
                .containsExactlyInAnyOrder(namespace, data, map);
    }

    @Test
    void aNewJoinTokenIsDeleted() throws IOException {
        row("thief", "CREATED", "secrets/kube-system/bootstrap-token-abcdef", "data: {}");
        assertThat(plan(EVERYTHING).steps()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            secrets                              | type: helm.sh/release.v1
            secrets                              | type: kubernetes.io/service-account-token
            httproutes.gateway.networking.k8s.io | spec: {}
            statefulsets.apps                    | spec: {}
            """)
    void tokensAndObjectsWithoutDataAreDeleted(String resource, String content) throws IOException {
        ResourceKey key = new ResourceKey(resource, "shop", "new");
        row("alice", "CREATED", key.path(), content);
        assertThat(plan(EVERYTHING).steps()).extracting(Step::key).containsExactly(key);
    }

    @ParameterizedTest
    @CsvSource({"Retain, Delete, false", "Delete, Retain, true"})
    void theReverseOfAnUpdateMayNeedTheOption(String present, String former, boolean needsOption) throws IOException {
        String volume = ResourceKey.clusterScoped("persistentvolumes", "data").path();
        row("alice", "CREATED", volume, "spec: {persistentVolumeReclaimPolicy: " + former + "}");
        row("bob", "UPDATED", volume, "spec: {persistentVolumeReclaimPolicy: " + present + "}");
        UndoSelection ofBob = new UndoSelection(0, Long.MAX_VALUE, "bob", null);
        Step step = UndoPlanner.plan(Timeline.of(lines), ofBob, List.of(), new DataGuard(null, true))
                .steps()
                .getFirst();

        assertThat(new DataGuard(null, false).refusesReverse(step)).isEqualTo(needsOption);
    }
}
