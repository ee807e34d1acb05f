package dev.troupe.history.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.protocol.journal.Cause;
import dev.troupe.protocol.journal.DomainEvent;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.ObjectEvent;

/**
 * One row of the history as a JSON line: the user, the object, the events, and the merge patch from the previous
 * object. Values of Secrets are omitted, but not the fact that they changed.
 */
public final class ChangeJson {
    /** Replaces a changed secret value. */
    public static final String HIDDEN = "(changed)";

    private ChangeJson() {}

    public static ObjectNode of(JournalEntry entry) {
        ObjectEvent event = entry.event();
        ObjectNode line = Json.object()
                .put("revision", entry.revision())
                .put("at", event.at().toString())
                .put("user", event.by().user());
        ArrayNode groups = line.putArray("groups");
        event.by().groups().forEach(groups::add);
        line.put("verb", event.verb())
                .put("type", entry.type().name())
                .put("resource", entry.key().resource())
                .put("namespace", entry.key().namespace())
                .put("name", entry.key().name())
                .put("uid", entry.object().header().uid());
        ArrayNode facts = line.putArray("facts");
        event.facts().forEach(fact -> facts.add(text(fact)));
        RecordedSpan.in(entry).ifPresent(recorded -> line.set("chaos", recorded.json()));
        Cause cause = event.cause();
        if (cause != null) {
            // The note may tell about an object that the caller may not read.
            line.putObject("cause").put("reason", cause.reason()).put("revision", cause.revision());
        }
        JsonNode patch = event.mergePatch();
        if (patch != null) {
            line.set(
                    "patch",
                    entry.key().resource().equals(Resources.SECRETS) ? SecretContent.replaced(patch, HIDDEN) : patch);
        }
        return line;
    }

    /** The text of an event. */
    public static String text(DomainEvent fact) {
        return switch (fact) {
            case DomainEvent.Created() -> "created";
            case DomainEvent.Updated(String subresource) ->
                subresource.isEmpty() ? "updated" : "updated " + subresource;
            case DomainEvent.DeletionRequested(long graceSeconds) ->
                "deletion requested, grace period " + graceSeconds + " s";
            case DomainEvent.Deleted() -> "deleted";
            case DomainEvent.PodBound(String nodeName) -> "bound to " + nodeName;
            case DomainEvent.ContainerStarted(String container) -> "container " + container + " started";
            case DomainEvent.ContainerExited(String container, int exitCode, String reason) ->
                "container " + container + " exited with code " + exitCode + because(reason);
            case DomainEvent.PodPhaseChanged(String from, String to) ->
                from.isEmpty() ? "phase " + to : "phase " + from + " → " + to;
            case DomainEvent.ConditionChanged(String type, String status, String reason) ->
                type + "=" + status + because(reason);
            case DomainEvent.ReplicasChanged(int from, int to) -> "replicas " + from + " → " + to;
        };
    }

    private static String because(String reason) {
        return reason.isEmpty() ? "" : " (" + reason + ")";
    }
}
