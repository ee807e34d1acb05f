package dev.troupe.node.plan.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import dev.troupe.node.plan.eviction.OomVictims;
import dev.troupe.node.port.ContainerConfig;
import dev.troupe.protocol.volume.VolumePart;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SubPathsTest {
    private static final Map<String, Path> VOLUMES = Map.of("data", Path.of("/volumes/data"));

    @Test
    void onlyMountsOfPartsAreShownElsewhere() {
        Pod pod = Json.as(Json.read("""
            {"metadata": {"name": "web", "namespace": "default", "uid": "uid-1"}, "spec": {
              "volumes": [{"name": "data", "emptyDir": {}}],
              "containers": [{"name": "main", "volumeMounts": [
                {"name": "data", "mountPath": "/whole"},
                {"name": "data", "mountPath": "/dot", "subPath": "."},
                {"name": "data", "mountPath": "/part", "subPath": "a//./b/", "readOnly": true}]}]}}
            """), Pod.class);
        var container = pod.getSpec().getContainers().getFirst();
        ContainerConfig config = new ContainerPlan(
                        pod, ContainerPlanTest.NODE, ContainerPlanTest.OBJECTS, OomVictims.ONE_PROCESS)
                .config(container, 0, "image", VOLUMES, List.of(), null, "");
        List<VolumePart> parts = SubPaths.of("uid-1", container, config, VOLUMES);
        assertThat(parts)
                .containsExactly(new VolumePart("uid-1", "main", 2, "data", Path.of("/volumes/data"), Path.of("a/b")));

        ContainerConfig shown = SubPaths.shownAt(config, parts, List.of(Path.of("/place")));
        assertThat(shown.mounts().get(2).hostPath()).isEqualTo(Path.of("/place"));
        assertThat(shown.mounts().get(2).readonly()).isTrue();
        assertThat(shown.mounts().subList(0, 2)).isEqualTo(config.mounts().subList(0, 2));
    }
}
