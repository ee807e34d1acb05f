package dev.troupe.protocol.usage;

import dev.troupe.api.ApiException;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A question to a node. Times are seconds of Unix time.
 *
 * @param to the end of the period, which is not included
 * @param step the length of the answer's steps, which begin at its multiples
 * @param namespace the namespace of the pods; it is empty in a query for nodes or for all pods
 * @param createdFrom pods that were created earlier are left out: they belong to an earlier namespace of this name
 * @param subjects each is {@code Kind/name}, {@link #ALL_CONTAINERS} or {@link #ALL_NODES}
 */
public record UsageQuery(long from, long to, long step, String namespace, long createdFrom, Set<String> subjects) {
    public static final String ALL_CONTAINERS = "containers";
    public static final String ALL_NODES = "nodes";

    public UsageQuery {
        if (step < 1) {
            throw ApiException.badRequest("step: must be at least one second, not " + step);
        }
        subjects = Set.copyOf(subjects);
    }

    public boolean selects(UsageSource source) {
        boolean here = (namespace.isEmpty() || namespace.equals(source.namespace()))
                && (source.created() == 0 || source.created() >= createdFrom);
        boolean named = Stream.of(source.object(), source.owner(), source.workload())
                .anyMatch(name -> !name.isEmpty() && subjects.contains(name));
        String part = source.part();
        return switch (source.type()) {
            case CONTAINER -> here && (named || subjects.contains(ALL_CONTAINERS));
            case CLAIM -> here && (named || subjects.contains("PersistentVolumeClaim/" + part));
            case NODE -> named || subjects.contains(ALL_NODES);
            case ROUTE ->
                (here && named)
                        || (part.startsWith(namespace + '/')
                                && subjects.contains("Service" + part.substring(namespace.length())));
        };
    }
}
