package dev.troupe.history.why;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.kubeletapi.LogSearches;
import dev.troupe.protocol.node.LogSearch;
import dev.troupe.testkit.Builders;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The last lines in {@code why}. The fake node has only those of the first run at hand. */
final class LastLinesTest {
    private final List<LogSearch> searches = new CopyOnWriteArrayList<>();
    private ServerFixture server;
    private Incident shop;

    @BeforeEach
    void start() throws Exception {
        server = new ServerFixture();
        server.cluster.put(Builders.node(ServerFixture.NODE));
        shop = new Incident(server, "shop", Instant.now().minusSeconds(60));
        shop.node = ServerFixture.NODE;
        shop.pod("web-a").crashesAfter(1).crashesAfter(1);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private JsonNode why() throws Exception {
        return server.json("/troupe/why?namespace=shop&object=pod/web-a");
    }

    private void keep(String line) {
        answer(_ -> line);
    }

    private void answer(Function<LogSearch, String> line) {
        server.nodes.found = () -> {
            LogSearch search = Objects.requireNonNull(server.nodes.lastSearch);
            searches.add(search);
            return BodyPublishers.ofString(
                    Json.object().put("time", LogSearches.time(1)).put("line", line.apply(search)) + "\n");
        };
    }

    @Test
    void searchesTheKeptLogsForARunThatTheNodeDoesNotHaveAtHand() throws Exception {
        keep("boom");

        JsonNode response = why();
        assertThat(response.path("logs"))
                .containsExactly(Json.read("{\"container\": \"c\", \"attempt\": 1, \"lines\": [\"boom\"]}"));
        assertThat(response.path("logsNote").asText()).isEmpty();
        assertThat(searches.getFirst())
                .extracting(LogSearch::scope, LogSearch::container, LogSearch::attempt, LogSearch::tail)
                .containsExactly(new LogSearch.Scope("shop", "", "pods/web-a", "pod-1"), "c", 1, 20);
    }

    @Test
    void findsAnOutOfMemoryErrorAboveTheLastLines() throws Exception {
        answer(search -> search.grep().isEmpty() ? "\tat framework" : "java.lang.OutOfMemoryError: Java heap space");

        JsonNode response = why();

        assertThat(response.at("/logs/0/lines").toString()).doesNotContain("OutOfMemoryError");
        assertThat(response.at("/diagnoses/0/cause").asText()).isEqualTo("heap-full");
    }

    @Test
    void findsTheLastRunOfADeletedPodAndCutsItsLines() throws Exception {
        keep("x".repeat(5000) + "end");
        shop.delete("alice", Resources.PODS, "web-a");

        JsonNode logs = why().path("logs");
        assertThat(logs).hasSize(1);
        assertThat(logs.at("/0/lines/0").asText()).hasSize(4096).endsWith("end");
    }

    @Test
    void saysThatThereAreNoLinesOnlyIfTheNodeHasSearched() throws Exception {
        assertThat(why().path("logsNote").asText()).startsWith("Node here gives no kept logs: ");

        server.nodes.found = BodyPublishers::noBody;
        assertThat(why().path("logsNote").asText()).isEqualTo("Node here has no lines that the containers logged.");
    }
}
