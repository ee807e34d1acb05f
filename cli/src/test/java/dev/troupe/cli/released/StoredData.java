package dev.troupe.cli.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.JsonEquality;
import dev.troupe.host.process.Subprocess;
import dev.troupe.persistence.history.Restoration;
import dev.troupe.protocol.history.ClusterHistory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** What a cluster of an earlier release has stored, in the resources {@code format-N}. */
record StoredData(int format) {
    InputStream open(String name) {
        return Objects.requireNonNull(StoredData.class.getResourceAsStream("/format-" + format + '/' + name));
    }

    void unpackDatabase(JournalFolder folder) throws IOException {
        Path directory = folder.directory();
        Path archive = directory.resolve("database.tar.xz");
        try (InputStream in = open("database.tar.xz")) {
            Files.copy(in, archive);
        }
        Subprocess.output("tar", "-xJf", archive.toString(), "-C", directory.toString());
        Subprocess.output("chown", "-R", "nobody", directory.resolve("data").toString());
    }

    void restoreBackup(JournalFolder folder) throws IOException, SQLException {
        try (InputStream backup = open("cluster.backup")) {
            Restoration.run(folder.settings(), backup, new Restoration.Options(Map.of(), false, null));
        }
    }

    /** The newest state has all objects as the API of that release showed them. */
    void assertShowsTheSame(ClusterHistory history) throws IOException {
        Map<String, JsonNode> shown = new TreeMap<>();
        history.state(history.extent().head(), object -> put(shown, object.tree()));
        Map<String, JsonNode> then = new TreeMap<>();
        try (InputStream in = open("live.json")) {
            Json.read(in.readAllBytes()).path("items").forEach(object -> put(then, object));
        }
        assertThat(then).hasSizeGreaterThan(50);
        assertThat(shown).containsKeys(then.keySet().toArray(String[]::new));
        then.forEach((name, object) -> assertThat(JsonEquality.same(shown.get(name), object))
                .as("%s is %s", object, shown.get(name))
                .isTrue());
    }

    private static void put(Map<String, JsonNode> objects, JsonNode object) {
        if (object.path("kind").asText().equals("Lease")) {
            ((ObjectNode) object.path("spec")).remove("renewTime"); // shown from memory, not stored
        }
        JsonNode metadata = object.path("metadata");
        ((ObjectNode) metadata).remove("managedFields"); // kubectl leaves them out
        objects.put(
                object.path("apiVersion").asText() + " " + object.path("kind").asText() + " "
                        + metadata.path("namespace").asText() + "/"
                        + metadata.path("name").asText(),
                object);
    }
}
