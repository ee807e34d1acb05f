package dev.troupe.protocol.history;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;

/**
 * The result of a verification, and the last line of {@code /troupe/verify}.
 *
 * @param revision the last verified row
 * @param liveRevision the revision at which the result was compared with the node's own view
 * @param rows the number of replayed rows about objects
 * @param objects the number of compared live objects
 * @param differences the number of differences
 * @param members how many members of a replicated journal were compared
 */
@JsonPropertyOrder({"verified", "live", "rows", "objects", "members", "differences"})
public record VerificationResult(
        @JsonProperty("verified") long revision,
        @JsonProperty("live") long liveRevision,
        long rows,
        long objects,
        long differences,
        int members) {
    /** For a journal that is not replicated. */
    public VerificationResult(long revision, long liveRevision, long rows, long objects, long differences) {
        this(revision, liveRevision, rows, objects, differences, 0);
    }

    /** With the result of a comparison of members. */
    public VerificationResult withMembers(int compared, int different) {
        return new VerificationResult(revision, liveRevision, rows, objects, differences + different, compared);
    }
}
