package dev.troupe.history.query;

import static dev.troupe.history.query.LineResponse.line;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.authorization.HistoryPaths;
import dev.troupe.httpserver.Query;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.protocol.history.JournalRange;
import dev.troupe.protocol.history.KeyFilter;
import dev.troupe.protocol.history.ObjectDifference;
import dev.troupe.protocol.history.Origin;
import dev.troupe.protocol.history.PointInTime;
import dev.troupe.protocol.history.RevisionRange;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.UserInfo;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Serves {@code /troupe/}. Each response is a stream of JSON lines: the first describes the content, the others contain
 * it. If a response cannot be completed, the connection is closed without a regular end of the stream.
 */
public final class HistoryHandler {
    private static final String GZIP = "application/gzip";

    private final HistoryParts parts;
    private final ClusterHistory history;
    private final ChangeFeed feed;
    private final Kinds kinds;
    private final Map<String, HistoryRoute> routes;

    /** @param routes further routes, by their verb and the rest of their path: {@code get why} */
    public HistoryHandler(HistoryParts parts, Map<String, HistoryRoute> routes) {
        this.parts = parts;
        this.history = parts.history();
        this.feed = parts.feed();
        this.kinds = parts.kinds();
        this.routes = routes;
    }

    /**
     * Answers a request.
     *
     * @throws ApiException 404 for other paths and methods
     */
    public void serve(RequestInfo info, RequestContext requestContext, UserInfo caller) {
        VisiblePast visible = parts.visibleTo(caller);
        Query query = requestContext.query();
        String asked = info.verb() + ' ' + info.path().substring(HistoryPaths.PREFIX.length());
        switch (asked) {
            case "get replay" -> parts.lines(requestContext, out -> state(query, visible, out));
            case "get events" -> parts.lines(requestContext, out -> story(query, visible, out));
            case "get extent" -> parts.lines(requestContext, this::extent);
            case "get diff" -> parts.lines(requestContext, out -> difference(query, visible, out));
            case "get verify" -> parts.lines(requestContext, this::verify);
            case "get members" -> parts.lines(requestContext, this::members);
            case "get compaction" -> parts.lines(requestContext, out -> line(out, history.compaction()));
            case "post compaction" -> parts.lines(requestContext, out -> compact(query, out));
            case "get space" ->
                parts.lines(requestContext, out -> line(out, history.space().report()));
            case "post space" -> parts.lines(requestContext, out -> drop(query, out));
            case "get secret-keys" -> parts.lines(requestContext, this::secretKeys);
            case "post secret-keys" ->
                parts.lines(requestContext, out -> line(out, Json.object().put("rows", history.rotateSecretKey())));
            case "get backup" -> parts.stream(requestContext, GZIP, history::backup);
            default -> {
                HistoryRoute route = routes.get(asked);
                if (route == null) {
                    throw ApiException.noSuchPath();
                }
                route.serve(info, requestContext, caller);
            }
        }
    }

    private void state(Query query, VisiblePast visible, OutputStream out) throws IOException {
        JournalRange extent = history.extent();
        long revision = query.has("at") ? history.revisionAt(parts.moment(query, "at")) : extent.head();
        ObjectSelection selection = ObjectSelection.of(query, kinds);
        Selectors selectors = new Selectors(query, selection.resources(), kinds);
        visible.listing(selection);
        line(
                out,
                parts.withMissing(head(extent), revision, revision, selection.resources())
                        .put("revision", revision));
        history.selectedState(revision, selection.keys(), object -> {
            if (visible.shows(object.key(), revision) && selectors.selects(object)) {
                line(out, visible.json(object));
            }
        });
    }

    private void extent(OutputStream out) {
        line(out, head(history.extent()).put("begins", history.begins().toString()));
    }

    private void difference(Query query, VisiblePast visible, OutputStream out) {
        if (!query.has("from")) {
            throw ApiException.badRequest("from: must specify the revision or time to compare with");
        }
        JournalRange extent = history.extent();
        long from = history.revisionAt(parts.moment(query, "from"));
        long to = query.has("to") ? history.revisionAt(parts.moment(query, "to")) : extent.head();
        ObjectSelection selection = ObjectSelection.of(query, kinds);
        visible.listing(selection);
        KeyFilter selected = selection
                .keys()
                .and(key -> !selection.resources().isEmpty() || !key.resource().equals(Resources.EVENTS));
        List<ObjectDifference> changes = new StateDifference(history, selected, visible::shows).between(from, to);
        List<ObjectDifference> shown =
                DifferenceAuthors.addTo(changes, history, visible, from, to, query.flag("people"));
        ObjectNode head = head(extent).put("from", from).put("to", to);
        line(out, parts.withMissing(head, Math.min(from, to), Math.max(from, to), selection.resources()));
        shown.forEach(change -> line(out, change));
    }

    private void story(Query query, VisiblePast visible, OutputStream out) throws IOException {
        JournalRange extent = history.extent();
        long after = query.has("from") ? before(parts.moment(query, "from")) : RevisionRange.FROM_THE_BEGINNING;
        long upTo = query.has("to") ? history.revisionAt(parts.moment(query, "to")) : extent.head();
        String object = query.text("object");
        String namespace = query.has("namespace") ? query.text("namespace") : "default";
        List<ResourceKey> keys = object.isEmpty() ? List.of() : ResourceArgument.parse(object, namespace, kinds);
        ObjectSelection selection = ObjectSelection.of(query, kinds);
        Collection<String> resources =
                keys.isEmpty() ? selection.resources() : List.of(keys.getFirst().resource());
        Selectors selectors = new Selectors(query, resources, kinds);
        boolean onlyPeople = query.flag("people");
        Consumer<JournalEntry> tell = entry -> {
            Origin origin = Origin.listed(entry);
            if (visible.shows(entry) && selectors.selects(entry) && (!onlyPeople || origin.isPerson())) {
                line(out, ChangeJson.of(entry, origin));
            }
        };
        // Errors must be detected before the first line is sent.
        ObjectNode head = head(extent).put("after", Math.max(0, after)).put("upTo", upTo);
        line(out, parts.withMissing(head, after, upTo, resources));
        if (keys.isEmpty()) {
            visible.listing(selection);
            history.selectedStory(after, upTo, selection.keys(), tell);
        }
        for (ResourceKey key : keys) {
            visible.naming(key);
            if (visible.shows(key, feed.head())) {
                history.story(new RevisionRange(after, upTo, key), tell);
            }
        }
    }

    /** Writes differences as they are found, and a last line with {@code "verified"} that describes the scope. */
    private void verify(OutputStream out) {
        line(out, history.verify(difference -> line(out, difference)));
    }

    private void compact(Query query, OutputStream out) {
        if (!query.has("before")) {
            throw ApiException.badRequest("before: must specify the revision or time up to which history is compacted");
        }
        line(out, history.compact(history.revisionAt(parts.moment(query, "before"))));
    }

    private void drop(Query query, OutputStream out) {
        if (query.text("writer").isEmpty()) {
            throw ApiException.badRequest("writer: must specify the user whose history is dropped");
        }
        line(out, Json.object().put("deleted", history.space().drop(query.text("writer"))));
    }

    /** An empty object if the journal is not replicated. */
    private void members(OutputStream out) {
        line(out, history.members().map(Json::toTree).orElseGet(Json::object));
    }

    private void secretKeys(OutputStream out) {
        history.secretKeys()
                .forEach((id, key) -> line(out, Json.object().put("id", id).put("key", key)));
    }

    /** The last revision before a point in time. */
    private long before(PointInTime moment) {
        long revision = history.revisionAt(moment);
        return switch (moment) {
            case PointInTime.Revision(long number) -> Math.max(0, number - 1);
            case PointInTime.Time time -> revision;
        };
    }

    private static ObjectNode head(JournalRange extent) {
        return Json.object().put("head", extent.head()).put("compacted", extent.compacted());
    }
}
