package dev.troupe.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.host.process.Subprocess;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.storage.adapter.LinuxStorage;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.RecordedEvents;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The volumes and copies that releases have created are found and mounted, with their content. */
class ITVolumesOfFormats {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "3,node-1,data,one order",
        "4,node-1,data,one order",
        "4,node-1,pooled,three orders",
        "5,node-1,data,one order",
        "5,node-1,pooled,three orders",
        "5,node-1,plain,four orders",
        "5,node-1,second,five orders",
        "5,node-2,imported,six orders",
        "6,node-1,data,one order",
        "6,node-1,pooled,three orders",
        "6,node-1,plain,four orders",
        "7,node-1,data,one order",
        "7,node-1,pooled,three orders",
        "7,node-1,plain,four orders"
    })
    void aPodReadsWhatWasWritten(int format, String node, String claim, String orders) throws IOException {
        Path state = unpack(format, node);
        ManualClock clock = new ManualClock();
        InMemoryCluster cluster = new InMemoryCluster(clock);
        String volume = find(format, "/spec/claimRef/name", claim).toString();
        Volumes.createBound(cluster, "data", volume.replace(node, "n1")); // the node of these tests
        NodeVolumes volumes = Volumes.of(
                state, new NoImageMounts(), new VolumeLookup(cluster, cluster, new RecordedEvents(), clock, Map::of));
        Pod pod = Json.as(Json.read("""
            {"metadata": {"name": "pod", "namespace": "default", "uid": "pod"}, "spec": {"nodeName": "n1", "containers": [],
             "volumes": [{"name": "files", "persistentVolumeClaim": {"claimName": "data"}}]}}"""), Pod.class);
        try {
            Path mounted = volumes.mount(pod).toCompletableFuture().join().get("files");
            assertThat(Objects.requireNonNull(mounted).resolve("orders")).hasContent(orders);
        } finally {
            LinuxStorage.release(state);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "4,Snapshot,two orders",
        "4,Standby,three orders",
        "5,Snapshot,two orders",
        "5,Standby,three orders",
        "6,Snapshot,two orders",
        "6,Standby,three orders",
        "7,Snapshot,two orders",
        "7,Standby,three orders"
    })
    void aCopyBecomesAVolume(int format, String purpose, String orders) throws IOException {
        VolumeCopy copy = new VolumeCopy(find(format, "/spec/purpose", purpose));
        Files.move(unpack(format, copy.node()), directory.resolve("n1"));
        try (CopyingNodes nodes = new CopyingNodes(directory, copy.form(), true)) {
            nodes.closeVolume();
            String spec = "{'install': 'AsItIs', 'source': {'nodeName': 'n1', 'copyName': '" + copy.name() + "'}}";
            VolumeCopy revert = nodes.order("revert", VolumeCopy.Purpose.REVERT, "n1", spec);
            assertThat(revert.phase()).as(revert.message()).isEqualTo(VolumeCopy.Phase.INSTALLED);
            nodes.openVolumeOn("n1");
            assertThat(nodes.mount("n1", "pod").resolve("orders")).hasContent(orders);
        }
    }

    /** Returns the agent's state directory. */
    private Path unpack(int format, String node) throws IOException {
        Subprocess.output("tar", "-xJf", data(format) + "/cluster.tar.xz", "-C", directory.toString(), node + "/pods");
        Path state = directory.resolve(node).resolve("pods");
        Path pool = new LocalVolumeFiles(state).poolFile();
        if (Files.exists(pool)) {
            // The kernel refuses an XFS whose UUID another run of this test has mounted.
            Subprocess.output("xfs_admin", "-U", "generate", pool.toString());
        }
        Path btrfsPool = new LocalVolumeFiles(state).btrfsPoolFile();
        if (Files.exists(btrfsPool)) {
            // The kernel takes all devices with one UUID for parts of one Btrfs.
            Subprocess.output("btrfstune", "-f", "-u", btrfsPool.toString());
        }
        return state;
    }

    private static JsonNode find(int format, String field, String value) throws IOException {
        return Json.read(Files.readAllBytes(data(format).resolve("live.json")))
                .path("items")
                .valueStream()
                .filter(object -> object.at(field).asText().equals(value))
                .findFirst()
                .orElseThrow();
    }

    private static Path data(int format) {
        return Path.of("../cli/src/test/resources/format-" + format);
    }
}
