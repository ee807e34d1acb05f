package dev.troupe.history.why;

import dev.troupe.api.ResourceKey;
import dev.troupe.history.query.GitOpsPast;
import dev.troupe.protocol.history.Origin;
import dev.troupe.protocol.history.WhyDifference;
import dev.troupe.protocol.journal.JournalEntry;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something that a failing pod started with, and healthy pods did not.
 *
 * @param kind {@code ConfigMap}, {@code Secret}, {@code Image}, {@code Node} or {@code Template}
 * @param subject equal for the same difference of several pods
 * @param object what differs; null if that is no object
 * @param change the row that made the difference; null if there is none
 * @param undoable whether an undo of this row alone takes the difference away
 * @param late whether pods were already failing when the row was written
 */
record StartDifference(
        String kind,
        String subject,
        String text,
        ComparedPod pod,
        @Nullable ResourceKey object,
        List<String> keys,
        @Nullable JournalEntry change,
        boolean undoable,
        boolean late) {

    /**
     * Changes come before what nobody has changed, and later ones before earlier ones. Those that were made after the
     * failures had begun come last.
     */
    static final Comparator<StartDifference> LIKELIEST_FIRST = Comparator.comparing(StartDifference::late)
            .thenComparingLong(difference -> difference.change == null ? 0 : -difference.change.revision())
            .thenComparing(StartDifference::kind);

    /** A difference that no row has made. */
    static StartDifference ofState(
            String kind, String subject, String text, ComparedPod pod, @Nullable ResourceKey object) {
        return new StartDifference(kind, subject, text, pod, object, List.of(), null, false, false);
    }

    /** @param undoable whether the object still has what the row gave it, and had something better before */
    static StartDifference ofChange(
            String kind, String text, ComparedPod pod, List<String> keys, JournalEntry change, boolean undoable) {
        return new StartDifference(
                kind,
                Long.toString(change.revision()),
                text,
                pod,
                change.key(),
                keys,
                change,
                // An undo leaves the writes of controllers alone.
                undoable && Origin.of(change).isPerson(),
                false);
    }

    /** @param failing a pod that was already failing when the change was made */
    StartDifference after(ComparedPod failing) {
        String remark = " Pod " + failing.name() + " was already failing before that change.";
        return new StartDifference(kind, subject, text + remark, pod, object, keys, change, undoable, true);
    }

    /** The beginning of a command that undoes changes of an object. */
    static String undo(ResourceKey key) {
        return "troupe undo " + key.resource() + '/' + key.name() + " -n " + key.namespace();
    }

    WhyDifference shown(GitOpsPast gitOps) {
        String resource = object == null ? "" : object.resource();
        String name = object == null ? "" : object.name();
        String namespace = object == null ? "" : object.namespace();
        if (change == null) {
            return new WhyDifference(kind, text, pod.name(), resource, name, namespace, keys, null, "", null, "");
        }
        long revision = change.revision();
        String command = undoable ? undo(change.key()) + " --since " + revision + " --until " + revision : "";
        return new WhyDifference(
                kind,
                gitOps.withSource(text, revision),
                pod.name(),
                resource,
                name,
                namespace,
                keys,
                change.event().by().user(),
                change.event().at().toString(),
                revision,
                command);
    }
}
