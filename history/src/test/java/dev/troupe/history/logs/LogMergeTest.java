package dev.troupe.history.logs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.httpserver.Query;
import dev.troupe.kubeletapi.LogSearches;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 2, unit = TimeUnit.MINUTES)
final class LogMergeTest {
    static String line(int second, String text) {
        return LogSearches.LINE + LogSearches.time(second * 1_000_000_000L) + "\",\"line\":\"" + text + "\"}\n";
    }

    /** An answer in chunks of a few bytes. */
    static Flow.Publisher<ByteBuffer> answer(String text) {
        return HttpRequest.BodyPublishers.ofByteArrays(Stream.of(text.split("(?<=\\G(?s).{7})"))
                .map(chunk -> chunk.getBytes(StandardCharsets.UTF_8))
                .toList());
    }

    private static List<String> merged(String parameters, Map<String, String> answers) throws IOException {
        LogMerge.Nodes nodes = (node, _) -> answers.getOrDefault(node, "").isEmpty()
                ? CompletableFuture.failedFuture(ApiException.noSuchPath())
                : CompletableFuture.completedFuture(answer(answers.getOrDefault(node, "")));
        return merged(parameters, nodes, List.copyOf(answers.keySet()), InstantSource.system());
    }

    private static List<String> merged(String parameters, LogMerge.Nodes nodes, List<String> names, InstantSource clock)
            throws IOException {
        List<String> lines = new ArrayList<>();
        LogMerge.Sink sink = new LogMerge.Sink() {
            @Override
            public void line(byte[] json) {
                JsonNode line = Json.read(json);
                lines.add(line.has("line") ? Json.text(line, "line") : line.toString());
            }

            @Override
            public void flush() {}
        };
        try (LogMerge merge = new LogMerge(nodes, LogSearches.read(Query.parse(parameters)), sink)) {
            merge.run(() -> names, clock);
        }
        return lines;
    }

    @Test
    void mergesInOrderOfTimeAndNamesARemovedNode() throws IOException {
        Map<String, String> answers = Map.of(
                "a", "\n" + line(1, "one") + "\n" + line(4, "four"), "b", line(2, "two") + line(3, "three"), "old", "");
        String missing = "{\"missing\":\"old\",\"reason\":\"it was removed\"}";

        assertThat(merged("", answers)).containsExactly(missing, "one", "two", "three", "four");
        assertThat(merged("tail=2", answers)).containsExactly(missing, "three", "four");
    }

    @Test
    void limitsOnlyTheLinesBeforeItFollows() throws IOException {
        String mark = LogSearches.MARK + LogSearches.time(5_000_000_000L) + "\"}\n";

        assertThat(merged(
                        "tail=1&follow=true&until=9000000000",
                        Map.of(
                                "a",
                                line(1, "one") + mark + line(7, "seven"),
                                "b",
                                line(2, "two") + mark + line(6, "six"))))
                .containsExactly("two", "six", "seven");
    }

    @Test
    void goesOnWhereANodeWasWhenItReturns() throws IOException {
        AtomicInteger requests = new AtomicInteger();
        AtomicLong seconds = new AtomicLong();
        LogMerge.Nodes nodes = (_, search) -> CompletableFuture.completedFuture(
                requests.incrementAndGet() > 1
                        ? answer(line(2, "since " + search.since()))
                        : HttpRequest.BodyPublishers.concat(
                                HttpRequest.BodyPublishers.ofString(line(1, "one")),
                                HttpRequest.BodyPublishers.fromPublisher(subscriber -> {
                                    SubmissionPublisher<ByteBuffer> broken = new SubmissionPublisher<>();
                                    broken.closeExceptionally(new IOException("reset"));
                                    broken.subscribe(subscriber);
                                })));
        InstantSource clock = () -> Instant.ofEpochSecond(seconds.getAndAdd(10));

        assertThat(merged("follow=true&until=45000000000", nodes, List.of("a"), clock))
                .containsExactly(
                        "one",
                        "{\"missing\":\"a\",\"reason\":\"reset\"}",
                        "{\"notice\":\"Node a answers again.\"}",
                        "since 1000000001");
    }
}
