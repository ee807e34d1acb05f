package dev.troupe.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.apiserver.FakeHistory;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.protocol.history.DroppedHistory;
import dev.troupe.protocol.history.JournalSpace;
import dev.troupe.protocol.history.SpaceReport;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.StoredObject;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The tools of the past, over a history that lacks changes of the ConfigMap "noisy" between the revisions 4 and 8. */
class DroppedHistoryTest {
    private static final SpaceReport REPORT = new SpaceReport(
            9,
            8,
            7,
            List.of(new SpaceReport.Writer("dev", "configmaps", 6)),
            List.of(new SpaceReport.Disk("m1", 5, 4, List.of("dev"), List.of())),
            List.of(new DroppedHistory("configmaps", List.of("dev"), 4, 8)),
            List.of("a warning"));

    private static ServerFixture server;

    @BeforeAll
    static void start() throws Exception {
        server = new ServerFixture();
        server.history.space = new JournalSpace() {
            @Override
            public SpaceReport report() {
                return REPORT;
            }

            @Override
            public List<DroppedHistory> dropped() {
                return REPORT.dropped();
            }

            @Override
            public List<Gap> gaps(ResourceKey key) {
                return key.name().equals("noisy") ? List.of(new Gap(4, 8)) : List.of();
            }
        };
        changed("noisy", 8);
        changed("quiet", 9);
    }

    private static void changed(String name, long revision) {
        ObjectNode tree = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
        tree.putObject("metadata").put("name", name).put("namespace", "default");
        StoredObject object = StoredObject.of(new ResourceKey("configmaps", "default", name), tree);
        JournalEntry entry = new JournalEntry(ChangeType.UPDATED, FakeHistory.NO_EVENT, object);
        entry.committedAt(revision);
        server.history.entries.add(entry);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static List<JsonNode> lines(String path) throws Exception {
        return server.get("/troupe/" + path).body().lines().map(Json::read).toList();
    }

    @Test
    void answersAboutThePeriodSayWhatIsMissingButNotWhoWroteIt() throws Exception {
        for (String path :
                List.of("replay?at=5", "events?from=4", "diff?from=6", "at?at=5", "blame?object=configmap/noisy")) {
            assertThat(lines(path).getFirst().path("missing").toString())
                    .as(path)
                    .contains("some changes of configmaps between the revisions 4 and 8 were dropped")
                    .doesNotContain("dev");
        }
        for (String path :
                List.of("replay?at=4", "replay?at=8", "at?at=8", "events?from=9", "blame?object=pod/noisy")) {
            assertThat(lines(path).getFirst().has("missing")).as(path).isFalse();
        }
        assertThat(server.get("/troupe/at/5/api/v1/configmaps").headers().allValues("Warning"))
                .anyMatch(warning -> warning.contains("were dropped"));
    }

    @Test
    void anObjectThatIsNotFoundMayHaveBeenDropped() throws Exception {
        for (String route : List.of("blame", "why")) {
            assertThat(server.get("/troupe/" + route + "?object=configmap/gone&at=5")
                            .body())
                    .contains("NotFound", "were dropped");
            assertThat(server.get("/troupe/" + route + "?object=pod/gone&at=5").body())
                    .contains("NotFound")
                    .doesNotContain("were dropped");
        }
    }

    @Test
    void undoGetsNoObjectWhoseVersionIsMissing() throws Exception {
        assertThat(server.get("/troupe/versions?object=configmap/noisy&after=5").statusCode())
                .isEqualTo(410);
        assertThat(server.get("/troupe/versions?object=configmap/noisy&after=4").statusCode())
                .isEqualTo(200);
        assertThat(lines("versions?object=configmap/noisy")
                        .getFirst()
                        .path("compacted")
                        .asLong())
                .isEqualTo(8);

        List<JsonNode> many = lines("versions?after=5");
        assertThat(many.getFirst().path("missing").toString()).contains("configmaps/default/noisy at revision 5");
        assertThat(many.subList(1, many.size()))
                .extracting(line -> line.path("name").asText())
                .containsExactly("quiet");
    }

    @Test
    void theReportArrivesWhole() throws Exception {
        assertThat(Json.mapper().convertValue(lines("space").getFirst(), SpaceReport.class))
                .isEqualTo(REPORT);
        assertThat(server.post("/troupe/space", "").statusCode()).isEqualTo(400);
    }

    @Test
    void theReportOfAnUndoSaysWhatIsMissing() throws Exception {
        String report = server.post("/troupe/undo", "{\"namespace\": \"default\", \"to\": \"5\"}")
                .body();
        assertThat(Json.read(report).path("missing").toString()).contains("noisy at revision 5 was dropped");
    }
}
