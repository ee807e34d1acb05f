package dev.troupe.addons;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.authentication.Tokens;
import dev.troupe.pki.client.RestClient;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.RecordedEvents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The add-ons of two control nodes, with a real API server. */
abstract class AddOnsFixture {
    private static final Instant MORNING = Instant.parse("2026-01-01T08:00:00Z");

    @TempDir
    Path directory;

    final ManualClock clock = new ManualClock();
    final RecordedEvents events = new RecordedEvents();
    final Map<String, AddOns> nodes = new TreeMap<>();
    ServerFixture control;

    @BeforeEach
    void start() throws Exception {
        control = new ServerFixture(
                InstantSource.system(),
                settings -> settings,
                Kinds.builtIn(),
                Tokens.of(Map.of()),
                new InMemoryCluster(clock));
        create("Namespace", "kube-system");
        for (String node : List.of("n1", "n2")) {
            create("Node", node);
            Files.createDirectory(directory.resolve(node));
            restart(node);
        }
    }

    /** The directory {@code static} is that of the static pods. */
    void restart(String node) {
        nodes.put(
                node,
                new AddOns(
                        directory.resolve(node),
                        Optional.of(directory.resolve("static")),
                        node,
                        clients(),
                        events,
                        clock));
    }

    Supplier<RestClient> clients() {
        return AddOns.clients(control.uri(""), control.pki.authority(), InstantSource.system());
    }

    @AfterEach
    void stop() {
        control.close();
    }

    void create(String kind, String name) {
        ObjectNode object = Json.object().put("apiVersion", "v1").put("kind", kind);
        object.putObject("metadata").put("name", name);
        control.cluster.create(object);
    }

    static String map(String name, String value) {
        return "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {k: %s}}\n".formatted(name, value);
    }

    void write(String file, int minute, String content) throws IOException {
        Path path = directory.resolve(file);
        Files.createDirectories(path.resolveSibling("."));
        Files.setLastModifiedTime(Files.writeString(path, content), FileTime.from(MORNING.plusSeconds(60L * minute)));
    }

    /** A scan that sees a change, a round, and its repetition after a problem. */
    void settle() {
        clock.advance(Duration.ofMinutes(1));
        for (int scan = 0; scan < 3; scan++) {
            nodes.values().forEach(AddOns::scan);
        }
    }

    static ResourceKey key(String name) {
        return new ResourceKey("configmaps", "default", name);
    }

    List<String> maps() {
        return control.cluster.committed("configmaps").stream()
                .filter(map -> map.key().namespace().equals("default"))
                .map(map -> map.key().name() + '=' + map.tree().at("/data/k").asText())
                .sorted()
                .toList();
    }
}
