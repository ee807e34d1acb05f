package dev.troupe.api.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.select.Taint;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ViewsTest {
    private static final String POD = """
            {"metadata": {"name": "web", "generation": 2, "creationTimestamp": "2026-01-01T00:00:00Z",
                          "labels": {"app": "web"}, "annotations": {"a/b": "c"}, "finalizers": ["x/y"],
                          "ownerReferences": [{"kind": "Job", "uid": "1", "controller": true}]},
             "spec": {"nodeName": "one", "tolerations": [{"key": "k", "operator": "Exists"}],
                      "initContainers": [{"name": "init"}, {"name": "sidecar", "restartPolicy": "Always"}],
                      "containers": [{"name": "main", "ports": [{"containerPort": 80}, {"containerPort": 53, "protocol": "UDP"}],
                                      "resources": {"requests": {"cpu": "250m", "memory": "much"}}}],
                      "volumes": [{"name": "v", "ephemeral": {"volumeClaimTemplate": {"spec": {}}}}]},
             "status": {"phase": "Failed", "conditions": [{"type": "Ready", "status": "False"}],
                        "initContainerStatuses": [{"name": "sidecar", "restartCount": 3}],
                        "containerStatuses": [{"name": "main", "state": {"terminated": {"exitCode": 7}}}]}}""";

    private static final String NODE = """
            {"spec": {"taints": [{"key": "k", "effect": "NoExecute"}]},
             "status": {"conditions": [{"type": "Ready", "status": "True"}],
                        "addresses": [{"type": "Hostname", "address": "one"}, {"type": "InternalIP", "address": "10.0.0.1"}],
                        "daemonEndpoints": {"kubeletEndpoint": {"Port": 10250}}}}""";

    @Test
    void readsMetadata() {
        ObjectMetaView metadata = ObjectMetaView.of(Json.read(POD));
        assertThat(metadata.generation()).isEqualTo(2);
        assertThat(metadata.creationTimestamp()).isEqualTo(Instant.parse("2026-01-01T00:00:00Z"));
        assertThat(metadata.labels()).isEqualTo(Map.of("app", "web")).doesNotContainKey("tier");
        assertThat(metadata.annotation("a/b")).isEqualTo("c");
        assertThat(metadata.finalizers()).containsExactly("x/y");
        assertThat(metadata.ownerReferences())
                .singleElement()
                .matches(owner -> owner.controller() && !owner.blockOwnerDeletion());
    }

    @Test
    void readsAPod() {
        PodView pod = PodView.of(Json.read(POD));
        assertThat(pod.spec().containersAndSidecars()).map(ContainerView::name).containsExactly("main", "sidecar");
        ContainerView main = pod.spec().containers().getFirst();
        assertThat(main.ports()).map(ContainerPortView::protocol).containsExactly("TCP", "UDP");
        assertThat(main.resources().requests().toMap()).isEqualTo(Map.of("cpu", Quantity.parse("250m")));
        assertThat(pod.status().isFinished()).isTrue();
        assertThat(pod.status().condition("Ready").isFalse()).isTrue();
        assertThat(pod.status().containerStatus("main").exitCode()).isEqualTo(7);
        assertThat(pod.status().containerStatus("sidecar").restartCount()).isEqualTo(3);
    }

    @Test
    void readsANode() {
        NodeView node = NodeView.of(Json.read(NODE));
        assertThat(node.spec().taints()).containsExactly(new Taint("k", "", "NoExecute", null));
        assertThat(node.status().isReady()).isTrue();
        assertThat(node.status().addresses()).containsExactly("one", "10.0.0.1");
        assertThat(node.status().internalIP()).isEqualTo("10.0.0.1");
        assertThat(node.status().kubeletPort()).isEqualTo(10_250);
    }

    @Test
    void absentFieldsAreZeroValues() {
        PodView pod = PodView.of(Json.object());
        assertThat(pod.metadata().labels()).isEmpty();
        assertThat(pod.metadata().deletionTimestamp()).isNull();
        assertThat(pod.metadata().creationTimestamp()).isEqualTo(Instant.EPOCH);
        assertThat(pod.spec().nodeName()).isEmpty();
        assertThat(pod.spec().affinity().requiredNodes()).isNull();
        assertThat(pod.status().condition("Ready").exists()).isFalse();
        assertThat(NodeView.of(Json.object()).status().internalIP()).isEmpty();
    }

    @Test
    void nothingThatAViewReturnsChangesItsTree() {
        JsonNode podTree = Json.read(POD);
        JsonNode nodeTree = Json.read(NODE);
        PodView pod = PodView.of(podTree);
        pod.metadata().copyLabels().removeAll();
        pod.metadata().copyAnnotations().removeAll();
        pod.metadata().ownerReferences().getFirst().copy().removeAll();
        ((ObjectNode) pod.spec().copyTolerations().get(0)).removeAll();
        pod.spec().volumes().getFirst().copyVolumeClaimTemplate().removeAll();
        NodeView.of(nodeTree).spec().copyTaints().removeAll();
        NodeView.of(nodeTree).status().copyConditions().removeAll();
        Map<String, String> labels = pod.metadata().labels();
        assertThatThrownBy(labels::clear).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> labels.entrySet().iterator().next().setValue("other"))
                .isInstanceOf(UnsupportedOperationException.class);
        assertThat(podTree).isEqualTo(Json.read(POD));
        assertThat(nodeTree).isEqualTo(Json.read(NODE));
    }

    @Test
    void onlyCopiesAreTrees() throws ClassNotFoundException {
        Set<Class<?>> views = new HashSet<>();
        collect(PodView.class, views);
        collect(NodeView.class, views);
        assertThat(views).contains(ContainerPortView.class, PodAffinityTermView.class, NodeStatusView.class);
        assertThat(views.stream().flatMap(view -> Stream.of(view.getMethods())))
                .filteredOn(
                        method -> method.getGenericReturnType().getTypeName().contains("jackson"))
                .map(Method::getName)
                .isNotEmpty()
                .allMatch(name -> name.startsWith("copy"));
    }

    private static void collect(Class<?> view, Set<Class<?>> views) throws ClassNotFoundException {
        if (views.add(view)) {
            for (Method method : view.getMethods()) {
                String result = method.getGenericReturnType().getTypeName().replaceAll(".*<|>", "");
                if (result.startsWith(view.getPackageName() + '.')) {
                    collect(Class.forName(result), views);
                }
            }
        }
    }
}
