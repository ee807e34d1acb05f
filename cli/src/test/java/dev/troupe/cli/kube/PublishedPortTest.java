package dev.troupe.cli.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.api.Json;
import dev.troupe.apicommands.manifest.Manifest;
import dev.troupe.apicommands.manifest.ManifestFile;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PublishedPortTest {
    private static final String WEB = """
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [
              {name: main, ports: [{containerPort: 80}, {containerPort: 53, protocol: UDP, hostPort: 5353}]}]}}}}
            """;
    private static final String BARE =
            "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: c}]}}";

    private static List<Manifest> parse(String... documents) {
        return ManifestFile.parse("f", String.join("\n---\n", documents).getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource({
        "80,                    '', 0, 80, TCP",
        "8080:80,               '', 8080, 80, TCP",
        "0.0.0.0:8080:80/tcp,   '', 8080, 80, TCP",
        "10.1.2.3::53/udp,      10.1.2.3, 0, 53, UDP",
        "[fd00::1]:5000:5001,   fd00::1, 5000, 5001, TCP"
    })
    void readsPodmansForm(String text, String address, int host, int container, String protocol) {
        assertThat(PublishedPort.parse(text)).isEqualTo(new PublishedPort(address, host, container, protocol));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "web", "80:", "8080:80/http", "0", "70000", "1:2:3", "127.0.0.1:8080:80"})
    void refusesOthers(String text) {
        assertThatThrownBy(() -> PublishedPort.parse(text)).hasMessageStartingWith("--publish " + text + ": ");
    }

    @Test
    void readsRanges() {
        assertThat(PublishedPort.parseRange("10.1.2.3:8000-8001:80-81/udp"))
                .containsExactly(
                        new PublishedPort("10.1.2.3", 8000, 80, "UDP"), new PublishedPort("10.1.2.3", 8001, 81, "UDP"));
        assertThat(PublishedPort.parseRange("80-82")).hasSize(3).last().isEqualTo(new PublishedPort("", 0, 82, "TCP"));
        assertThat(PublishedPort.parseRange("8080:80")).containsExactly(new PublishedPort("", 8080, 80, "TCP"));
        for (String wrong : List.of("8000-8002:80-81", "82-80", "80-81-82")) {
            assertThatThrownBy(() -> PublishedPort.parseRange(wrong))
                    .hasMessageStartingWith("--publish " + wrong + ": ");
        }
    }

    @Test
    void replacesThePortOfTheManifest() {
        List<Manifest> manifests = parse(WEB, BARE);
        PublishedPort.parse("10.1.2.3:8080:80").publish(manifests, () -> 20_000);
        PublishedPort.parse("53/udp").publish(manifests, () -> 20_001);
        assertThat(manifests.getFirst().object().at("/spec/template/spec/containers/0/ports"))
                .isEqualTo(Json.read("""
                        [{"containerPort":80,"hostPort":8080,"hostIP":"10.1.2.3"},
                         {"containerPort":53,"protocol":"UDP","hostPort":20001}]"""));
    }

    @Test
    void addsAPortToTheOnlyPod() {
        List<Manifest> manifests = parse(BARE);
        PublishedPort.parse("8080:80").publish(manifests, () -> 0);
        assertThat(manifests.getFirst().object().at("/spec/containers/0/ports"))
                .isEqualTo(Json.read("[{\"containerPort\":80,\"protocol\":\"TCP\",\"hostPort\":8080}]"));
        assertThatThrownBy(() -> PublishedPort.parse("443").publish(parse(WEB, BARE), () -> 0))
                .hasMessage(
                        "--publish: no container declares port 443/tcp, and the file does not have exactly one pod");
    }

    @Test
    void tellsWhereAPodIsReached() {
        assertThat(PublishedPort.open(Json.read("""
                        {"spec":{"containers":[{"ports":[{"containerPort":80,"hostPort":8080},{"containerPort":81}]},
                          {"ports":[{"containerPort":53,"hostPort":53,"protocol":"UDP","hostIP":"10.0.0.9"}]}]},
                         "status":{"hostIP":"10.0.0.2"}}""")))
                .containsExactly("10.0.0.2:8080 -> 80/tcp", "10.0.0.9:53 -> 53/udp");
    }
}
