package dev.troupe.admission.trial;

import java.util.Locale;

/**
 * What a policy would have done to a write.
 *
 * @param policy its name, or {@code PodSecurity}
 * @param binding the name of the policy's binding, or empty for Pod Security
 */
public record TrialFinding(Verdict verdict, String policy, String binding, String message) {
    /** What a policy would have decided, from the weakest verdict to the strongest. */
    public enum Verdict {
        ALLOWED,
        /** The policy needs something that is not at hand; the message says what. */
        UNTRIED,
        AUDITED,
        WARNED,
        REFUSED;

        /** Returns the name of the verdict in JSON. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
