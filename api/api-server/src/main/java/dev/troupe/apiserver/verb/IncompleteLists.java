package dev.troupe.apiserver.verb;

import dev.troupe.api.ResourceKey;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.UnreadableObjects;
import java.util.List;

/** Lists that lack an object, because it cannot be read (ADR 162). */
public final class IncompleteLists {
    private static final int MAX_WARNINGS = 10;

    private IncompleteLists() {}

    /**
     * Returns a warning for each object that the list lacks.
     *
     * @throws dev.troupe.api.ApiException for a service account, as in Kubernetes. An operator ignores warnings, and would
     *     take the object for deleted
     */
    public static List<String> check(ApiRequest request, ChangeFeed feed) {
        if (feed.unreadable().isEmpty()) {
            return List.of();
        }
        RequestInfo info = request.info().selecting(request.query());
        List<ResourceKey> lacking = feed.unreadable().stream()
                .filter(key -> key.resource().equals(request.resource().kind().resource()))
                .filter(key -> info.namespace().isEmpty() || info.namespace().equals(key.namespace()))
                .filter(key -> info.name().isEmpty() || info.name().equals(key.name()))
                .filter(key -> feed.find(key).isEmpty())
                .sorted()
                .limit(MAX_WARNINGS)
                .toList();
        if (!lacking.isEmpty() && request.caller().isServiceAccount()) {
            throw UnreadableObjects.refusal(lacking.getFirst());
        }
        return lacking.stream().map(UnreadableObjects::problem).toList();
    }
}
