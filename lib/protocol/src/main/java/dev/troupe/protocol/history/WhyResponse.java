package dev.troupe.protocol.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer of {@code /troupe/why}. An empty text or list after {@code answers} is not written, except for {@code logs}.
 *
 * @param guard the verdict of a guarded rollout, or null unless one has failed
 * @param predecessor the deletion of an earlier object of this name, or null if the caller can see none
 * @param managed a sentence about the GitOps tool that manages the object
 * @param missing sentences about changes that were dropped from the history
 * @param revision the revision that was asked for, or null for the present
 * @param logs the last lines of containers, exactly as their node sent them, or null if no node has answered
 * @param logsNote a sentence that says why there are no logs
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record WhyResponse(
        String kind,
        String resource,
        String namespace,
        String name,
        String uid,
        boolean exists,
        List<WhyChain> answers,
        @Nullable FailedGuard guard,
        @Nullable Predecessor predecessor,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<WhyDifference> differences,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String managed,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> missing,
        @Nullable Long revision,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<WhyMemory> memory,
        @Nullable List<JsonNode> logs,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String logsNote,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Diagnosis> diagnoses) {

    /** The workload's condition {@code Guarded}. The time is empty if the condition has none. */
    public record FailedGuard(String reason, String message, String time) {}

    /** An earlier object of the same name, with the revision and the time of its deletion. */
    public record Predecessor(String uid, long revision, String at) {}

    /**
     * Why a container has died: the cause is a word for scripts, and the text is for people.
     *
     * @param running whether it is about the present run, which is ill but has not died
     */
    public record Diagnosis(
            String container,
            String cause,
            String text,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean running) {}
}
