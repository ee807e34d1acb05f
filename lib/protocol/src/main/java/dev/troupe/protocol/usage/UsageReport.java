package dev.troupe.protocol.usage;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.protocol.history.HistoryJson;
import java.util.List;
import java.util.Map;

/**
 * The answer of {@code /troupe/usage}. The server never holds a whole one, but writes one {@link Series} after the other.
 *
 * @param missing the nodes that have not answered
 */
public record UsageReport(long stepSeconds, List<Series> series, List<MissingNode> missing) {

    /**
     * The values of one metric, in the order of time.
     *
     * @param labels what was measured: a {@link #POD} and its {@link #CONTAINER}, a {@link #CLAIM}, a node, or a route and its Service
     */
    public record Series(String metric, Map<String, String> labels, List<Point> points) {
        public static final String POD = "pod";
        public static final String CONTAINER = "container";
        public static final String CLAIM = "claim";
    }

    /**
     * One value, which is written as {@code [time, value]}.
     *
     * @param time the start of its step, in seconds since 1970
     * @param value a {@link Number}, so that a whole one is written without a fraction
     */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    public record Point(long time, Number value) {}

    /** A node whose usage is not in the answer. */
    public record MissingNode(String node, String reason) {}

    /** Reads the answer of a server of any version. */
    public static UsageReport read(JsonNode json) {
        return HistoryJson.read(json, UsageReport.class);
    }
}
