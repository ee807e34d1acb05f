package dev.troupe.history.usage;

import dev.troupe.protocol.usage.UsageQuery;
import dev.troupe.protocol.usage.UsageSource;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What nodes are asked about one object of a request.
 *
 * @param visible whether the caller may see a source that the query selects
 */
record ObjectUsageQuery(List<String> nodes, UsageQuery query, Predicate<UsageSource> visible) {
    /** Whether one query can serve both. They are of one request, so their periods have the same end. */
    boolean canJoin(ObjectUsageQuery other) {
        return nodes.equals(other.nodes)
                && query.step() == other.query.step()
                && query.namespace().equals(other.query.namespace())
                && query.createdFrom() == other.query.createdFrom();
    }

    /** The query that selects all that these do. Each must be able to join the first. */
    static UsageQuery join(List<ObjectUsageQuery> all) {
        UsageQuery first = all.getFirst().query;
        return new UsageQuery(
                all.stream().mapToLong(each -> each.query.from()).min().orElseThrow(),
                first.to(),
                first.step(),
                first.namespace(),
                first.createdFrom(),
                all.stream().flatMap(each -> each.query.subjects().stream()).collect(Collectors.toSet()));
    }

    ObjectUsageQuery inSteps(long seconds) {
        UsageQuery coarse = new UsageQuery(
                query.from(), query.to(), seconds, query.namespace(), query.createdFrom(), query.subjects());
        return new ObjectUsageQuery(nodes, coarse, visible);
    }

    boolean shows(UsageSource source) {
        return query.selects(source) && visible.test(source);
    }
}
