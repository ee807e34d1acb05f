package dev.troupe.nodeprocess;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.nodeprocess.settings.EndpointRequest;
import dev.troupe.nodeprocess.settings.EndpointSettings;
import dev.troupe.nodeprocess.settings.NodeFile;
import dev.troupe.protocol.history.JournalMembers;
import dev.troupe.protocol.node.NodeKeys;
import dev.troupe.testkit.InMemoryCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three control nodes without an endpoint are asked to announce one. */
class EndpointAgentTest {
    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final String ENDPOINT = "127.0.0.90:6443";

    private final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
    private final Map<String, EndpointAgent> agents = new HashMap<>();
    private final List<String> restarts = new ArrayList<>();
    private Optional<JournalMembers> journal = Optional.empty();

    @TempDir
    private Path root;

    @BeforeEach
    void request() throws IOException {
        for (String name : NAMES) {
            Path etc = Files.createDirectory(root.resolve(name));
            Files.writeString(conf(name), """
                    troupe.machine {
                      name = %1$s, address = "127.0.0.1", pod-subnet = "10.17.1.0/24", runtime = simulated
                      pki = "%2$s/pki", data = "%2$s/data", ready-file = "%2$s/ready", network-name = troupe
                    }
                    """.formatted(name, etc));
            Files.writeString(etc.resolve("admin.conf"), "server: https://127.0.0.1:6443\n");
            ObjectNode node = Json.object().put("apiVersion", "v1").put("kind", "Node");
            node.putObject("metadata").put("name", name).putObject("labels").put(NodeKeys.CONTROL_LABEL, "");
            cluster.create(node);
            ready(name, "True");
            start(name);
        }
        Map<String, String> states =
                NAMES.stream().collect(Collectors.toMap(name -> name, _ -> EndpointRequest.REQUESTED));
        ObjectNode map = new EndpointRequest(ENDPOINT, "127.0.0.90", cluster.head(), List.of("former:6443"), "", states)
                .configMap("");
        map.withObject("/metadata").put("namespace", "kube-system");
        cluster.create(map);
    }

    private Path conf(String name) {
        return root.resolve(name).resolve("node.conf");
    }

    private void append(String name, String line) throws IOException {
        Files.writeString(conf(name), line + '\n', StandardOpenOption.APPEND);
    }

    private void ready(String name, String status) {
        cluster.edit(
                ResourceKey.clusterScoped("nodes", name),
                node -> node.putObject("status")
                        .putArray("conditions")
                        .addObject()
                        .put("type", "Ready")
                        .put("status", status));
    }

    private void start(String name) {
        agents.put(
                name,
                new EndpointAgent(
                        new EndpointSettings(NodeFile.settings(conf(name))),
                        cluster,
                        cluster,
                        () -> journal,
                        Optional.of(() -> restarts.add(name)),
                        InstantSource.system()));
    }

    private void reconcile(String... names) {
        List.of(names).forEach(name -> Objects.requireNonNull(agents.get(name)).reconcile());
    }

    private Map<String, String> states() {
        return EndpointRequest.of(cluster.existing(EndpointRequest.CONFIG_MAP).tree())
                .states();
    }

    @Test
    void theyRestartOneAfterTheOtherAndOnlyOnce() throws IOException {
        append("b", "troupe.joining.endpoint = \"former:6443\"");
        reconcile("a", "b", "c", "b");
        assertThat(restarts).containsExactly("a");
        assertThat(root.resolve("a/admin.conf")).hasContent("server: https://127.0.0.1:6443");
        start("a");
        reconcile("a", "b", "c");
        assertThat(restarts).containsExactly("a", "b");
        start("b");
        reconcile("b", "c");
        start("c");
        reconcile("c", "b", "a");
        assertThat(restarts).isEqualTo(NAMES);
        assertThat(states().values()).containsOnly(EndpointRequest.DONE);
        assertThat(root.resolve("a/admin.conf")).hasContent("server: https://" + ENDPOINT);
        assertThat(new EndpointSettings(NodeFile.settings(conf("b"))).present())
                .containsExactly(ENDPOINT, "127.0.0.90");

        cluster.remove(EndpointRequest.CONFIG_MAP);
        reconcile("a");
        assertThat(conf("a")).content().contains(ENDPOINT);
    }

    @Test
    void noneRestartsWhileTheMajorityNeedsIt() {
        ready("c", "Unknown");
        reconcile("a", "b");
        ready("c", "True");
        journal = Optional.of(new JournalMembers(
                1,
                0,
                NAMES.stream()
                        .map(name ->
                                new JournalMembers.Member(name, "", JournalMembers.FOLLOWER, !name.equals("c"), null))
                        .toList()));
        reconcile("a", "b");
        assertThat(restarts).isEmpty();
        reconcile("c");
        assertThat(restarts).containsExactly("c");
    }

    @Test
    void ownSettingsStayAndBrokenOnesPreventTheRestart() throws IOException {
        append("a", "troupe.joining.endpoint = \"mine:6443\"");
        append("b", "troupe {");
        ready("a", "Unknown");
        reconcile("a", "b", "c");
        append("c", "troupe.joining.endpoint = \"former:6443\"");
        ready("a", "True");
        reconcile("a", "b", "c");
        assertThat(restarts).isEmpty();
        assertThat(conf("a")).content().doesNotContain(ENDPOINT);
        assertThat(states().get("a")).contains("a setting of its own, [mine:6443]");
        assertThat(states().get("b")).contains("node.conf");
        assertThat(states().get("c")).contains("a setting of its own");
    }

    @Test
    void anOrderThatARestorationBringsBackIsIgnored() {
        cluster.skipToNextEra();
        ready("a", "Unknown");
        reconcile("a");
        assertThat(restarts).isEmpty();
        assertThat(conf("a")).content().doesNotContain(ENDPOINT);
    }
}
