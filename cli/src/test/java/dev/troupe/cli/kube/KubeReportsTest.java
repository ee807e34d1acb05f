package dev.troupe.cli.kube;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.apicommands.manifest.Manifest;
import java.util.List;
import org.junit.jupiter.api.Test;

class KubeReportsTest {
    private static ManifestTarget target(String kind, String name) {
        var object = Json.object().put("apiVersion", "v1").put("kind", kind);
        object.putObject("metadata").put("name", name);
        return new ManifestTarget(new Manifest("f", object), "/c", "");
    }

    @Test
    void playTellsVolumesAndPodsAsPodmanDoes() {
        PlayReport report = new PlayReport(
                List.of(target("PersistentVolumeClaim", "data"), target("Service", "web")), List.of(Json.read("""
                        {"metadata":{"name":"web"},"spec":{"containers":[{"name":"main"},{"name":"log"}]}}""")));
        assertThat(report.lines())
                .containsExactly(
                        "Volumes:", "data", "Services:", "web", "Pod:", "web", "Containers:", "main", "log", "");
    }

    @Test
    void podsThatMustNotStartAreHeldBack() {
        Manifest deployment = new Manifest("f", (ObjectNode) Json.read("""
                {"apiVersion": "apps/v1", "kind": "Deployment", "spec": {"template": {"spec": {"containers": []}}}}"""));
        Workload.hold(deployment);
        assertThat(deployment
                        .object()
                        .at("/spec/template/spec/schedulingGates/0/name")
                        .asText())
                .isEqualTo("troupe.dev/start");
        Manifest service = new Manifest("f", (ObjectNode) Json.read("{\"apiVersion\":\"v1\",\"kind\":\"Service\"}"));
        Workload.hold(service);
        assertThat(service.object().size()).isEqualTo(2);
    }

    @Test
    void downTellsWhatIsGone() {
        assertThat(new Removal(List.of("web"), List.of(target("Service", "web"))).lines())
                .containsExactly(
                        "Pods stopped:",
                        "web",
                        "Pods removed:",
                        "web",
                        "Secrets removed:",
                        "Volumes removed:",
                        "Services removed:",
                        "web");
    }

    @Test
    void headingsArePlurals() {
        assertThat(List.of("NetworkPolicy", "Ingress", "Endpoints", "ConfigMap"))
                .extracting(Headings::plural)
                .containsExactly("NetworkPolicies", "Ingresses", "Endpoints", "ConfigMaps");
    }
}
