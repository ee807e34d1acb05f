package dev.troupe.history.why;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.apiserver.node.LogTails;
import dev.troupe.authorization.Authorizer;
import dev.troupe.history.query.HistoryParts;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.ObjectHeader;
import dev.troupe.protocol.object.UserInfo;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Fetches the last lines that a pod's containers logged, for an explanation. They come from the pod's node, never from rows. */
record LastLines(HistoryParts parts, LogTails nodes) {
    private static final String LOGS = "pods/log";

    /**
     * @param tails the last lines of each run, or null if no node has answered
     * @param note why there are no lines, or empty
     */
    record Fetched(@Nullable List<JsonNode> tails, String note) {}

    /** Rights in a namespace reach back only to its creation, so this one may have to be found. */
    boolean mayRead(UserInfo caller, JournalEntry pod, RowSearch rows) {
        Authorizer authorizer = parts.authorizer();
        ResourceKey key = pod.key();
        if (authorizer.isAdministrator(caller) || authorizer.rolesAllow(caller, "get", LOGS, "", key.name())) {
            return true;
        }
        if (!authorizer.rolesAllow(caller, "get", LOGS, key.namespace(), key.name())) {
            return false;
        }
        ResourceKey namespace = ResourceKey.clusterScoped(Resources.NAMESPACES, key.namespace());
        Optional<String> present =
                parts.feed().find(namespace).map(found -> found.header().uid());
        Optional<String> then = rows.newest(namespace, pod.revision())
                .map(row -> row.entry().object().header().uid());
        return (present.isPresent() && present.equals(then))
                || parts.feed()
                        .find(key)
                        .filter(found -> found.header()
                                .uid()
                                .equals(pod.object().header().uid()))
                        .isPresent();
    }

    /** Waits for the node, for some seconds at most. */
    Fetched fetch(Explanation explanation) {
        ObjectHeader pod = explanation.last().object().header();
        List<JsonNode> tails;
        try {
            tails = nodes.of(pod.nodeName(), pod.uid())
                    .toCompletableFuture()
                    .join()
                    .valueStream()
                    .toList();
        } catch (CompletionException e) {
            return new Fetched(null, "Node " + pod.nodeName() + " gives no logs: " + Failures.text(e));
        }
        List<JsonNode> wanted = tails.stream()
                .filter(tail -> explanation.isEndedPod()
                        ? isLast(tail, tails)
                        : explanation.runs().stream().anyMatch(run -> run.hasLogged(tail)))
                .toList();
        if (wanted.isEmpty()) {
            return new Fetched(wanted, "Node " + pod.nodeName() + " has no lines that the containers logged.");
        }
        return new Fetched(wanted, "");
    }

    private static boolean isLast(JsonNode tail, List<JsonNode> all) {
        return all.stream()
                .noneMatch(other -> other.path("container").equals(tail.path("container"))
                        && other.path("attempt").asInt() > tail.path("attempt").asInt());
    }
}
