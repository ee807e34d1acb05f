package dev.troupe.protocol.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something that a failing pod started with, and healthy pods did not. The resource, the name and the namespace are empty
 * unless an object differs. The user, the time and the revision are those of the change that made the difference, if any did.
 *
 * @param kind {@code ConfigMap}, {@code Secret}, {@code Image}, {@code Node} or {@code Template}
 * @param keys the keys of a ConfigMap or a Secret that differ
 * @param undo the command that takes the difference away, or empty if there is none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record WhyDifference(
        String kind,
        String text,
        String pod,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String resource,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String name,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String namespace,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> keys,
        @Nullable String user,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String time,
        @Nullable Long revision,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String undo) {}
