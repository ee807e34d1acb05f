package dev.troupe.apicommands.command;

import dev.troupe.apicommands.history.HistoryQuery;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code replay} and {@code history} select objects and changes. */
final class HistoryFilters {
    @Option(
            names = "--kind",
            paramLabel = "KIND",
            split = ",",
            description = "Only objects of these kinds: deploy,pods.")
    private List<String> kinds = List.of();

    @Option(
            names = {"-l", "--selector"},
            paramLabel = "SELECTOR",
            description = "Only objects that had these labels: app=web,tier!=db.")
    private @Nullable String labels;

    @Option(
            names = "--field-selector",
            paramLabel = "SELECTOR",
            description = "Only objects that had these fields: spec.nodeName=node-1. Most fields need a kind.")
    private @Nullable String fields;

    @Option(
            names = "--people",
            description = "Only changes by people and their tools, and none by controllers, the scheduler or nodes.")
    private boolean people;

    boolean hasKinds() {
        return !kinds.isEmpty();
    }

    boolean onlyPeople() {
        return people;
    }

    boolean isAnyGiven() {
        return hasKinds() || query().isFiltered();
    }

    /** A new query with these filters. */
    HistoryQuery query() {
        return new HistoryQuery()
                .text("kind", hasKinds() ? String.join(",", kinds) : null)
                .filter("labelSelector", labels)
                .filter("fieldSelector", fields)
                .filter("people", people ? "true" : null);
    }
}
