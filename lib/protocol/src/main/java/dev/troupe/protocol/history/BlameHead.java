package dev.troupe.protocol.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The first line of {@code /troupe/blame}, which describes the object as a whole.
 *
 * @param changes the number of changes that were searched
 * @param created the object's creation, or null if the search ended before it
 * @param searchEnded the oldest change that was searched, or null if that is the creation
 * @param deleted the object's deletion, or null if it exists
 * @param earlierDeleted the deletion of an earlier object of this name, or null if none is known
 * @param revision the revision at which the object is shown
 * @param compacted the revision up to which the history has been compacted
 * @param managed a sentence about the GitOps tool that manages the object, or empty
 * @param missing sentences about changes that were dropped from the history
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BlameHead(
        String resource,
        String namespace,
        String name,
        String uid,
        int changes,
        @Nullable BlameAuthor created,
        @Nullable BlameAuthor searchEnded,
        @Nullable BlameAuthor deleted,
        @Nullable BlameAuthor earlierDeleted,
        long revision,
        long compacted,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String managed,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> missing) {}
