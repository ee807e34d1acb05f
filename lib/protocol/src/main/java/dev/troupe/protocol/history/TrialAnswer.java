package dev.troupe.protocol.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The lines of {@code /troupe/policy-trial}: a {@link Head}, any number of {@link Finding}s, and a {@link Summary}. */
public final class TrialAnswer {
    private TrialAnswer() {}

    /**
     * The trial covers the writes after the revision {@code after}, up to and including {@code upTo}.
     *
     * @param notes what the trial has assumed or ignored
     */
    public record Head(long after, long upTo, List<String> notes) {}

    /**
     * A past write that a policy would have refused, warned of or audited.
     *
     * @param policy the name of the policy, or {@code PodSecurity}
     * @param binding the name of the binding, which is empty for Pod Security
     */
    public record Finding(
            String verdict,
            long revision,
            String at,
            String user,
            String origin,
            String operation,
            String resource,
            String subresource,
            String namespace,
            String name,
            String policy,
            String binding,
            String message) {}

    /**
     * The result of the trial.
     *
     * @param stopped why the trial has stopped early, or null if it has reached the end of its period
     * @param reached the last revision that a stopped trial has tried
     * @param unlisted the number of findings that have no line
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Summary(
            @JsonSetter(nulls = Nulls.SET) @Nullable String stopped,
            @Nullable Long reached,
            Writes writes,
            List<String> untriedBecause,
            long unlisted) {}

    /** The numbers of writes, each counted under its strongest verdict. */
    public record Writes(long allowed, long untried, long audited, long warned, long refused) {
        public long tried() {
            return allowed + audited + warned + refused;
        }
    }
}
