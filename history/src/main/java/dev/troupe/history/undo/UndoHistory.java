package dev.troupe.history.undo;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.history.moment.Moment;
import dev.troupe.undoplanner.plan.StatefulClaims;
import dev.troupe.undoplanner.plan.Timeline;
import dev.troupe.undoplanner.plan.UndoPlan;
import dev.troupe.undoplanner.plan.UndoSelection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The history that an undo needs, and the changes in it that the user means.
 *
 * @param namespace the only one that it concerns; empty if there is no such limit
 * @param head the newest revision when it was read
 */
record UndoHistory(Map<ResourceKey, Timeline> timelines, UndoSelection selection, String namespace, long head) {

    /** One answer of {@code /troupe/versions}. */
    private record Versions(JsonNode first, Map<ResourceKey, Timeline> timelines) {
        long number(String name) {
            return first.path(name).asLong();
        }
    }

    /** @throws ApiException if the cluster refuses, or there is nothing in the history that the request could mean */
    static UndoHistory read(UndoApi api, UndoRequest request) throws IOException {
        Map<String, String> query = new LinkedHashMap<>();
        query.put("namespace", request.namespace());
        query.put("head", request.head());
        put(query, "after", request.to());
        put(query, "since", request.since());
        put(query, "until", request.until());
        if (request.object().isEmpty() && request.hasPeriod()) {
            Versions all = versions(api, query);
            return new UndoHistory(all.timelines, period(all, request, null), request.namespace(), all.number("head"));
        }
        String object = request.object().isEmpty() ? "namespace/" + request.namespace() : request.object();
        query.put("object", object);
        Versions own = versions(api, query);
        if (own.timelines.isEmpty()) {
            String namespace = request.namespace().isEmpty() ? "default" : request.namespace();
            throw ApiException.badRequest("there is no history of " + object
                    + (request.object().isEmpty() ? "" : " (namespace " + namespace + ", if namespaced)")
                    + " that you may read");
        }
        Timeline timeline = own.timelines.values().iterator().next();
        boolean isNamespace = timeline.key().resource().equals(Resources.NAMESPACES);
        if (request.object().isEmpty()
                && timeline.present().exists()
                && timeline.unfinishedDeletion().isEmpty()) {
            throw ApiException.badRequest(
                    "the namespace " + request.namespace() + " exists; say how far to go back, with --to MOMENT");
        }
        UndoSelection selection = request.hasPeriod()
                ? period(own, request, isNamespace ? null : timeline.key())
                : lastChange(timeline, own.number("compacted"));
        return around(api, timeline, selection, own.number("head"));
    }

    /** @param namespace empty for all objects */
    static Collection<Timeline> changesAfter(UndoApi api, long revision, String namespace) throws IOException {
        return versions(api, Map.of("namespace", namespace, "after", Long.toString(revision)))
                .timelines
                .values();
    }

    /** Adds the objects that the creation, deletion or scaling of this one concerns. */
    private static UndoHistory around(UndoApi api, Timeline timeline, UndoSelection selection, long head)
            throws IOException {
        ResourceKey key = timeline.key();
        String namespace = key.resource().equals(Resources.NAMESPACES) ? key.name() : key.namespace();
        Map<ResourceKey, Timeline> timelines = new TreeMap<>();
        if (selection.after() < head
                && (selection.object() == null
                        || timeline.changesExistenceIn(selection)
                        || StatefulClaims.mayHaveDeletedClaims(timeline))) {
            timelines.putAll(versions(
                            api,
                            Map.of(
                                    "namespace",
                                    namespace,
                                    "since",
                                    Long.toString(selection.after() + 1),
                                    "head",
                                    Long.toString(head)))
                    .timelines);
        }
        timelines.put(key, timeline);
        return new UndoHistory(timelines, selection, namespace, head);
    }

    private static UndoSelection period(Versions versions, UndoRequest request, @Nullable ResourceKey object) {
        long after = versions.number("after");
        long upTo = versions.number("upTo");
        if (upTo < after) {
            throw ApiException.badRequest("--until is before --since");
        }
        return new UndoSelection(after, upTo, request.user(), object);
    }

    private static UndoSelection lastChange(Timeline timeline, long compacted) {
        long revision = timeline.unfinishedDeletion().or(timeline::lastChange).orElse(0L);
        if (revision <= compacted) {
            throw ApiException.badRequest("no person has changed " + timeline.key()
                    + (compacted > 0 ? " since revision " + compacted + ", where the history begins" : ""));
        }
        return new UndoSelection(revision - 1, revision, "", timeline.key());
    }

    private static void put(Map<String, String> query, String name, @Nullable Moment moment) {
        if (moment != null) {
            query.put(name, moment.value());
        }
    }

    private static Versions versions(UndoApi api, Map<String, String> query) throws IOException {
        List<JsonNode> lines = api.history("versions", query);
        api.missing().addAll(Json.texts(lines.getFirst().path("missing")));
        return new Versions(lines.getFirst(), Timeline.of(lines.subList(1, lines.size())));
    }

    /** The arguments that select all objects that a plan writes, which may be more than the named one. */
    List<String> reverseScope(UndoPlan plan) {
        if (plan.steps().stream().allMatch(step -> step.key().equals(selection.object()))) {
            return scope();
        }
        return namespace.isEmpty() ? List.of() : List.of("-n", namespace);
    }

    /** The object that {@link #reverseScope} names; null for none. */
    @Nullable
    ResourceKey namedInReverse(UndoPlan plan) {
        ResourceKey object = selection.object();
        boolean isNamed = object != null
                && !object.resource().equals(Resources.NAMESPACES)
                && plan.steps().stream().allMatch(step -> step.key().equals(object));
        return isNamed ? object : null;
    }

    /** The arguments that select the same objects. */
    List<String> scope() {
        List<String> words = new ArrayList<>();
        ResourceKey object = selection.object();
        if (object != null && !object.resource().equals(Resources.NAMESPACES)) {
            words.add(object.resource() + '/' + object.name());
        }
        if (!namespace.isEmpty()) {
            words.addAll(List.of("-n", namespace));
        }
        return words;
    }
}
