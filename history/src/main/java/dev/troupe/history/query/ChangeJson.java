package dev.troupe.history.query;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.history.HistoryChange;
import dev.troupe.protocol.history.Origin;
import dev.troupe.protocol.history.SpanSummary;
import dev.troupe.protocol.journal.Cause;
import dev.troupe.protocol.journal.DomainEvent;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.ObjectEvent;
import java.util.List;

/**
 * One row of the history as a JSON line: the user, the object, the events, and the merge patch from the previous
 * object. Values of Secrets are omitted, but not the fact that they changed.
 */
public final class ChangeJson {
    /** Replaces a changed secret value. */
    public static final String HIDDEN = "(changed)";

    private ChangeJson() {}

    public static HistoryChange of(JournalEntry entry, Origin origin) {
        ObjectEvent event = entry.event();
        ResourceKey key = entry.key();
        List<String> facts = event.facts().stream().map(ChangeJson::text).toList();
        SpanSummary chaos = RecordedSpan.in(entry).map(RecordedSpan::summary).orElse(null);
        // The cause's note is left out, because it may tell about an object that the caller may not read.
        Cause cause = event.cause();
        HistoryChange.CausedBy causedBy =
                cause == null ? null : new HistoryChange.CausedBy(cause.reason(), cause.revision());
        JsonNode patch = event.mergePatch();
        if (patch != null && key.resource().equals(Resources.SECRETS)) {
            patch = SecretContent.replaced(patch, HIDDEN);
        }
        return new HistoryChange(
                entry.revision(),
                event.at().toString(),
                event.by().user(),
                event.by().groups(),
                event.verb(),
                entry.type().name(),
                key.resource(),
                key.namespace(),
                key.name(),
                entry.object().header().uid(),
                facts,
                chaos,
                causedBy,
                patch,
                origin.text());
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
