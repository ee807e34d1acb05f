package dev.troupe.logarchive;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.host.process.Subprocess;
import dev.troupe.node.log.KeptLogs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The logs that a release has kept of a deleted Job are found. */
class ITLogsOfFormats {
    @ParameterizedTest
    @CsvSource({
        "4,2027-01-02T00:00:00Z,7c4ce422-74b7-4794-86c5-d50579af9abb",
        "5,2027-01-04T00:00:00Z,3563ec4d-985f-472e-bcc2-c3c01e9f1153",
        "6,2027-01-06T00:00:00Z,84891785-eefb-4108-862a-56c0afd29a76",
        "7,2027-01-11T00:00:00Z,9629bb48-d1a9-4e45-8bed-db1cf5eadbec"
    })
    void theLinesAreFoundByTheirWorkloadAndPod(int format, Instant nextDay, String podUid, @TempDir Path directory)
            throws IOException {
        String data = "../../cli/src/test/resources/format-" + format + "/cluster.tar.xz";
        Subprocess.output(
                "tar", "-xJf", data, "-C", directory.toString(), "node-1/logs-kept", "node-1/pods/last-lines");
        try (ArchiveFixture node = new ArchiveFixture(directory.resolve("node-1"), "")) {
            node.clock.advance(Duration.between(ArchiveFixture.START, nextDay));
            assertThat(node.find("jobs.batch/report", "")).containsExactly("counting orders", "one is missing");
            JsonNode last = new KeptLogs(node.paths).read(podUid);
            assertThat(Json.texts(last.at("/0/lines"))).containsExactly("counting orders", "one is missing");
        }
    }
}
