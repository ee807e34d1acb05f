package dev.troupe.history.logs;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.apiserver.node.LogTails;
import dev.troupe.protocol.node.LogSearch;
import dev.troupe.protocol.object.StoredObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/**
 * The last lines of one run of a container, from the logs that its node has kept.
 *
 * @param failure why the node has not answered, or empty
 */
public record RunTail(List<String> lines, String failure) {
    /** These limits are those of the last lines that a node gives by itself. */
    private static final int MAX_LINES = 20;

    private static final int MAX_CHARACTERS = 4096;

    public static final int MAX_MATCHES = 1000;

    /** Waits for the node. The caller must have checked the right to read the pod's logs. */
    public static RunTail search(LogTails nodes, StoredObject pod, String container, int attempt, InstantSource clock) {
        LogSearch search =
                new LogSearch(scope(pod), container, attempt, 0, Long.MAX_VALUE, "", false, MAX_LINES, false);
        Collected collected = collect(nodes, pod, search, clock);
        String text = String.join("\n", collected.lines);
        String end = text.substring(Math.max(0, text.length() - MAX_CHARACTERS));
        return new RunTail(end.lines().toList(), collected.failure);
    }

    /** As {@link #search}, for the lines since a time that contain a text. It returns the last {@value #MAX_MATCHES} of them. */
    public static RunTail containing(
            LogTails nodes,
            StoredObject pod,
            String container,
            int attempt,
            String text,
            Instant since,
            InstantSource clock) {
        LogSearch search = new LogSearch(
                scope(pod),
                container,
                attempt,
                LogSearch.nanos(since),
                Long.MAX_VALUE,
                text,
                false,
                MAX_MATCHES,
                false);
        Collected collected = collect(nodes, pod, search, clock);
        return new RunTail(collected.lines, collected.failure);
    }

    private static LogSearch.Scope scope(StoredObject pod) {
        String name = Resources.PODS + '/' + pod.key().name();
        return new LogSearch.Scope(pod.key().namespace(), "", name, PastLog.uidOnNode(pod));
    }

    private static Collected collect(LogTails nodes, StoredObject pod, LogSearch search, InstantSource clock) {
        Collected collected = new Collected();
        try (LogMerge merge = new LogMerge(nodes::search, search, collected)) {
            merge.run(() -> List.of(pod.header().nodeName()), clock);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return collected;
    }

    private static final class Collected implements LogMerge.Sink {
        private final List<String> lines = new ArrayList<>();
        private String failure = "";

        @Override
        public void line(byte[] json) {
            JsonNode line = Json.read(json);
            if (line.has("missing")) {
                failure = Json.text(line, "reason");
            } else if (line.has("line")) {
                lines.add(Json.text(line, "line"));
            }
        }

        @Override
        public void flush() {
            // Nothing is sent before the search has ended.
        }
    }
}
