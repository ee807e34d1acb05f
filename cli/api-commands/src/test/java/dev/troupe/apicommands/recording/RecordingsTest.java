package dev.troupe.apicommands.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import dev.troupe.api.Json;
import dev.troupe.pki.client.Credentials;
import dev.troupe.protocol.history.JournalRange;
import dev.troupe.protocol.history.MissingNode;
import dev.troupe.protocol.history.RecordingHeader;
import dev.troupe.protocol.time.SlowProgress;
import dev.troupe.protocol.usage.UsageResolution;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file gets its name only when the cluster has sent the whole recording. */
final class RecordingsTest {
    private static final String HEADER = new RecordingHeader(
                            Instant.EPOCH,
                            Instant.EPOCH,
                            List.of(),
                            new JournalRange(100, 200),
                            UsageResolution.FINE,
                            Optional.empty())
                    .json()
            + "\n";

    private final List<String> said = new ArrayList<>();
    private final List<JsonNode> operations = new ArrayList<>();
    private final ObjectNode report = Json.object().put("verdict", "Failed");
    private final Path directory;
    private final Path file;

    RecordingsTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        this.file = Files.writeString(directory.resolve("run.rec"), "earlier");
    }

    /** @param answers one for each request; one that is not JSON is the text of a refusal with 429 */
    private boolean record(String... answers) throws Exception {
        return serving(List.of(answers), credentials -> Recordings.write(credentials, request(), file, said::add));
    }

    private Recordings.Request request() {
        return new Recordings.Request(List.of(), "1h", "now", Optional.of(report), operations);
    }

    @FunctionalInterface
    private interface Client<T> {
        T use(Credentials credentials) throws IOException;
    }

    private static <T> T serving(List<String> answers, Client<T> client) throws Exception {
        Iterator<String> next = answers.iterator();
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/troupe/recording", exchange -> {
            String answer = next.next();
            exchange.sendResponseHeaders(answer.startsWith("{") ? 200 : 429, 0);
            exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        try {
            Credentials credentials = new Credentials(
                    URI.create("http://127.0.0.1:" + server.getAddress().getPort()),
                    null,
                    SSLContext.getDefault(),
                    "",
                    new Credentials.Options("", false, Optional.empty(), List.of()));
            return client.use(credentials);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void hasTheOperationsOfACheckInPlaceOfTheLinesOfItsClients() throws Exception {
        report.putArray("checks").addObject().put("kind", "set");
        operations.add(Json.object().put("operations", "writes"));
        String ofClient =
                Json.object().put("time", "").put("line", "{\"troupe\":\"started\",\"value\":\"private\"}") + "\n";

        record(HEADER + ofClient + "{\"time\":\"\",\"line\":\"hello, troupe\"}\n{\"end\":true}\n");

        try (GZIPInputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .contains("{\"operations\":\"writes\"}", "hello, troupe")
                    .doesNotContain("private");
        }
    }

    @Test
    void addsTheVerdictAndSaysWhatIsInItAndWhatIsMissing() throws Exception {
        record(HEADER + "{\"missing\":\"Node a is away.\"}\n{\"end\":true}\n");
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .containsSubsequence("\"verdict\":{\"verdict\":\"Failed\"}}\n", "Node a is away.", "\"end\"");
        }
        assertThat(String.join("\n", said)).contains("logs, ConfigMaps and environment values", "- Node a is away.");
    }

    @Test
    void waitsWhileTheClusterIsBusyBeforeOrAfterTheHeader() throws Exception {
        String busyLater = HEADER + "{\"missing\":\"Stale.\"}\n{\"error\":{\"code\":429,\"message\":\"busy\"}}\n";

        assertThat(record("only 2 at the same time", busyLater, HEADER + "{\"end\":true}\n"))
                .isTrue();

        assertThat(said).hasSize(2).first().asString().startsWith("Recorded all namespaces");
        assertThat(directory.toFile().list()).containsExactly("run.rec");
    }

    @Test
    void saysEveryTwoSecondsHowFarItHasCome() throws Exception {
        AtomicLong nanos = new AtomicLong();
        SlowProgress secondForEachLine = new SlowProgress(said::add, () -> nanos.addAndGet(1_000_000_000));
        String answer = HEADER + """
            {"ordering":110}
            {"ordering":125}
            {"ordering":150}
            {"ordering":200}
            {"log":{}}
            {"end":true}
            """;

        serving(List.of(answer), credentials -> Recordings.write(credentials, request(), file, secondForEachLine));

        assertThat(said)
                .containsExactly(
                        "Recording the changes: 25%",
                        "Recording the changes: 100%", "Recording the logs and the usage");
    }

    @Test
    void tellsWhetherANodeIsMissing() throws Exception {
        String answer = HEADER + "{\"missing\":\"%s\"}\n{\"end\":true}\n";
        assertThat(record(answer.formatted(MissingNode.logs("k02", "no answer"))))
                .isFalse();
        assertThat(record(answer.formatted(MissingNode.usage("k02", "no answer"))))
                .isFalse();
        assertThat(record(answer.formatted("ann may not read the usage of nodes.")))
                .isTrue();
    }

    @Test
    void keepsTheEarlierFileIfTheAnswerIsIncomplete() {
        assertThatIOException()
                .isThrownBy(() -> record(HEADER))
                .withMessageContaining("before the recording was complete");
        assertThatIOException()
                .isThrownBy(() -> record(HEADER + "{\"error\":{\"message\":\"the database does not answer\"}}\n"))
                .withMessage("the database does not answer");
        assertThat(file).hasContent("earlier");
        assertThat(directory.toFile().list()).containsExactly("run.rec");
        assertThat(said).isEmpty();
    }
}
