package dev.troupe.history.why;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.apiserver.node.LogTails;
import dev.troupe.apiserver.node.PastUsages;
import dev.troupe.history.query.GitOpsPast;
import dev.troupe.history.query.HistoryParts;
import dev.troupe.history.query.HistoryRoute;
import dev.troupe.history.query.LineResponse;
import dev.troupe.history.query.ResourceArgument;
import dev.troupe.history.query.SpanSearch;
import dev.troupe.history.query.VisiblePast;
import dev.troupe.history.usage.MemoryBeforeKill;
import dev.troupe.history.usage.RunReadings;
import dev.troupe.httpserver.Query;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.protocol.history.JournalRange;
import dev.troupe.protocol.history.JournalRows.Numbered;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.UserInfo;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Serves {@code /troupe/why}: one JSON document with the chains of causes of an object (docs/history/why.md). */
public final class WhyRoute implements HistoryRoute {
    private final HistoryParts parts;
    private final LastLines lastLines;
    private final PastUsages usages;

    public WhyRoute(HistoryParts parts, LogTails nodes, PastUsages usages) {
        this.usages = usages;
        this.parts = parts;
        this.lastLines = new LastLines(parts, nodes);
    }

    /** @param logs whether the caller may read the logs of the explained pod */
    private record Found(Explanation explanation, boolean logs) {}

    @Override
    public void serve(RequestInfo info, RequestContext requestContext, UserInfo caller) {
        Query query = requestContext.query();
        String namespace = query.has("namespace") ? query.text("namespace") : "default";
        List<ResourceKey> keys = ResourceArgument.parse(query.text("object"), namespace, parts.kinds());
        parts.lines(requestContext, out -> LineResponse.line(out, explain(keys, query, caller)));
    }

    private ObjectNode explain(List<ResourceKey> keys, Query query, UserInfo caller) {
        VisiblePast visible = parts.visibleTo(caller);
        keys.forEach(visible::naming);
        List<ResourceKey> allowed =
                keys.stream().filter(key -> visible.shows(key, Long.MAX_VALUE)).toList();
        if (allowed.isEmpty()) {
            throw ApiException.forbidden(keys.getFirst(), "User \"" + caller.user() + "\" cannot get it");
        }
        boolean now = !query.has("at");
        long revision = now ? Long.MAX_VALUE : parts.history().revisionAt(parts.moment(query, "at"));
        PresentState present = new PresentState(parts, caller);
        Found found = parts.history().lookUp(rows -> {
            RowSearch search = new RowSearch(rows);
            Numbered last = last(search, allowed, revision, visible);
            List<String> warnings = now ? present.warnings(last.entry().object()) : List.of();
            Explanation explanation = Explanation.of(search, last, visible::shows, warnings);
            return new Found(
                    explanation, hasLogs(explanation) && lastLines.mayRead(caller, last.entry(), search.anew()));
        });
        Explanation explanation = withChaos(found.explanation(), visible, revision);
        ObjectNode response = explanation.json();
        new StartDifferences(present, visible, revision)
                .of(explanation.last())
                .forEach(difference -> response.withArray("differences").add(difference.json()));
        GitOpsPast gitOps = new GitOpsPast(parts, caller);
        String managed = gitOps.describe(explanation.last().object(), revision);
        if (!managed.isEmpty()) {
            response.put("managed", managed);
        }
        for (JsonNode change : response.findParents("revision")) {
            String source =
                    change.has("text") ? gitOps.source(change.path("revision").asLong()) : "";
            if (!source.isEmpty()) {
                ((ObjectNode) change).put("text", Json.text(change, "text") + " (" + source + ')');
            }
        }
        parts.withMissing(response, 0, revision, resourcesOf(response, keys.getFirst()));
        if (!now) {
            response.put("revision", revision);
        } else if (!Chains.isDeleted(explanation.last())) {
            present.trouble(explanation.last().object())
                    .ifPresent(answer -> response.withArray("answers").insert(0, answer.json()));
        }
        RunReadings readings = new RunReadings(parts, usages, caller);
        new MemoryBeforeKill(readings).add(explanation.last().object(), response);
        if (found.logs()) {
            lastLines.add(explanation, response);
        } else if (hasLogs(explanation)) {
            response.put("logsNote", "You may not read the logs of this pod (get pods/log).");
        }
        new RunDiagnoses(explanation, readings).addTo(response);
        return response;
    }

    /** @param revision that of the question; the largest number for the present */
    private Explanation withChaos(Explanation explanation, VisiblePast visible, long revision) {
        ClusterHistory history = parts.history();
        JournalEntry last = explanation.last();
        JournalRange extent = history.extent();
        long asked = Math.clamp(revision, extent.compacted(), extent.head());
        SpanSearch search = new SpanSearch(history, visible);
        if (!last.exists()) {
            return explanation.with(ChaosCauses.addTo(
                    explanation, search, last.revision(), last.event().at()));
        }
        Instant time = revision == Long.MAX_VALUE ? parts.clock().instant() : history.timeOf(asked);
        return explanation.with(ChaosCauses.addTo(explanation, search, asked, time));
    }

    private Numbered last(RowSearch search, List<ResourceKey> keys, long revision, VisiblePast visible) {
        try {
            return keys.stream()
                    .flatMap(key -> search.newest(key, revision).stream())
                    .filter(row -> visible.shows(row.entry()))
                    .findFirst()
                    .orElseThrow(
                            () -> parts.withMissing(ApiException.notFound(keys.getFirst()), keys.getFirst(), revision));
        } catch (ChainEnd end) {
            throw ApiException.badRequest("at: the object is too large for a search so far back; use a later moment");
        }
    }

    /** Those in the chains. A cause that is gone may have been of any resource, which an empty list stands for. */
    private static List<String> resourcesOf(ObjectNode response, ResourceKey key) {
        return response.findValuesAsText("note").contains(ChainEnd.Kind.COMPACTED.text)
                ? List.of()
                : Stream.concat(Stream.of(key.resource()), response.findValuesAsText("resource").stream())
                        .toList();
    }

    private static boolean hasLogs(Explanation explanation) {
        return (explanation.isEndedPod() || !explanation.runs().isEmpty())
                && !explanation.last().object().header().nodeName().isEmpty();
    }
}
