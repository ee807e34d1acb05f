package dev.troupe.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.backup.BackupSettings;
import dev.troupe.backup.BlobArchive;
import dev.troupe.backup.store.BackupTarget;
import dev.troupe.host.process.Subprocess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An image that was pushed to a release is pulled from a node's files, and from the backups. */
class ITImageOfFormats {
    @ParameterizedTest
    @CsvSource({
        "4,node-1/registry",
        "4,place",
        "5,node-1/registry",
        "5,place",
        "6,node-1/registry",
        "7,node-1/registry",
        "7,place"
    })
    void theTagLeadsToTheLayer(int format, String source, @TempDir Path directory) throws Exception {
        Path data = Path.of("../../cli/src/test/resources/format-" + format);
        Subprocess.output("tar", "-xJf", data + "/cluster.tar.xz", "-C", directory.toString(), "pki", source);
        try (ServerFixture api = new ServerFixture();
                RegistryUnderTest registry = new RegistryUnderTest(api, directory, "")) {
            Json.read(Files.readAllBytes(data.resolve("live.json")))
                    .path("items")
                    .valueStream()
                    .filter(object -> Json.text(object, "kind").matches("Namespace|RegistryImage"))
                    .forEach(object -> api.cluster.put((ObjectNode) object));
            BackupTarget place = BackupTarget.of(directory.resolve("place"));
            Duration day = Duration.ofDays(1);
            var machine = new BackupSettings.Node("n", directory, directory.resolve("pki"), directory);
            registry.archive = Optional.of(
                    new BlobArchive(new BackupSettings(Optional.of(place), day, day, day, false, machine), place));
            RegistryUnderTest.Node node = registry.add("node-1/registry");
            JsonNode manifest = Json.read(node.get("shop/hello/manifests/1").body());
            String layer = manifest.at("/layers/0/digest").asText();
            assertThat(node.get("shop/hello/blobs/" + layer).body()).contains("hello from format " + format);
        }
    }
}
