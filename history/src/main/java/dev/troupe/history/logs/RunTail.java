package dev.troupe.history.logs;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.apiserver.node.LogTails;
import dev.troupe.protocol.node.LogSearch;
import dev.troupe.protocol.object.StoredObject;
import java.io.IOException;
import java.io.UncheckedIOException;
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

    /** Waits for the node. The caller must have checked the right to read the pod's logs. */
    public static RunTail search(LogTails nodes, StoredObject pod, String container, int attempt, InstantSource clock) {
        String name = Resources.PODS + '/' + pod.key().name();
        LogSearch.Scope scope = new LogSearch.Scope(pod.key().namespace(), "", name, PastLog.uidOnNode(pod));
        LogSearch search = new LogSearch(scope, container, attempt, 0, Long.MAX_VALUE, "", false, MAX_LINES, false);
        Collected collected = new Collected();
        try (LogMerge merge = new LogMerge(nodes::search, search, collected)) {
            merge.run(() -> List.of(pod.header().nodeName()), clock);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String text = String.join("\n", collected.lines);
        String end = text.substring(Math.max(0, text.length() - MAX_CHARACTERS));
        return new RunTail(end.lines().toList(), collected.failure);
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
