package dev.troupe.protocol.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer of {@code /troupe/undo}: a plan, and how far it has come. Actions, results and types are texts, so that a client
 * prints those of a later version as they are.
 *
 * <p>A confirmation is a digest of the JSON of {@code after}, {@code steps} and {@code notes}, which control nodes of different
 * versions compare. So a change of {@link PlanStep} or {@link PlanNote}, even of their order of fields, fails those confirmations.
 *
 * @param repeat the command that finishes this undo
 * @param reverse the command that undoes it, or empty
 * @param resumeSync the command that resumes the tools that it has paused, or empty
 * @param snapshots sentences about the ages of snapshots, which a confirmation does not cover
 * @param pinned the options that a client sends back unread with its confirmation, so that it selects the same changes
 * @param missing sentences about what the history lacks
 * @param interrupted why the writing has stopped early, or null
 * @param plan the digest that confirms this plan, which only an answer that has written nothing has
 * @param written whether the plan was carried out, or null while the writing begins
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record UndoAnswer(
        long after,
        long upTo,
        int exitCode,
        List<PlanStep> steps,
        List<Result> results,
        List<PlanNote> notes,
        String repeat,
        String reverse,
        String resumeSync,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> snapshots,
        @Nullable ObjectNode pinned,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> missing,
        @JsonSetter(nulls = Nulls.SET) @Nullable String interrupted,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String plan,
        @Nullable Boolean written) {

    /**
     * The write of one object, or the replacement of a volume's data.
     *
     * @param snapshot the snapshot that replaces the data, or empty for an object
     * @param users the users whose changes it undoes
     * @param result {@code planned}, or that of its {@link Result}
     * @param message that of its {@link Result}, or null if it has not run
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record PlanStep(
            String resource,
            String namespace,
            String name,
            String action,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String snapshot,
            List<String> users,
            List<FieldChange> fields,
            List<String> warnings,
            String result,
            @JsonSetter(nulls = Nulls.SET) @Nullable String message) {}

    /** How a step has ended: {@code done}, {@code conflict} or {@code refused}. */
    public record Result(String resource, String namespace, String name, String result, String message) {}

    /** Something that the undo does not put back. Its type is {@code conflict}, {@code lost} or {@code left}. */
    public record PlanNote(String resource, String namespace, String name, String type, String message) {}

    /** Returns this plan as one that waits for a confirmation with the digest. */
    public UndoAnswer toConfirm(String digest) {
        return ended(null, digest, false);
    }

    /** Returns this plan as one that was carried out, to its end if {@code interruption} is null. */
    public UndoAnswer carriedOut(@Nullable String interruption) {
        return ended(interruption, "", true);
    }

    private UndoAnswer ended(@Nullable String interrupted, String plan, boolean written) {
        return new UndoAnswer(
                after,
                upTo,
                exitCode,
                steps,
                results,
                notes,
                repeat,
                reverse,
                resumeSync,
                snapshots,
                pinned,
                missing,
                interrupted,
                plan,
                written);
    }

    public boolean wasWritten() {
        return Boolean.TRUE.equals(written);
    }
}
