package dev.troupe.apiserver.node;

import dev.troupe.api.ApiException;
import dev.troupe.protocol.usage.UsageQuery;
import dev.troupe.protocol.usage.UsageResolution;
import dev.troupe.protocol.usage.UsageTable;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The usage that nodes have recorded. */
public interface PastUsages {
    /**
     * @param tables the table of each node, by the node's name
     * @param missing the reason for each node that gave no table
     */
    record Answers(Map<String, UsageTable> tables, Map<String, String> missing) {}

    /** The names of the nodes that may have usage. */
    List<String> nodes();

    /** How fine the usage of this age is. */
    UsageResolution resolutionAt(Duration age);

    /**
     * Blocks for half a minute at most.
     *
     * @throws ApiException 413 if the answers have too many points
     */
    default Answers ask(Collection<String> nodes, UsageQuery query) {
        return ask(nodes, query, Duration.ofSeconds(30));
    }

    /** Asks the nodes as the other method does, with another limit for the whole time. */
    Answers ask(Collection<String> nodes, UsageQuery query, Duration timeout);
}
