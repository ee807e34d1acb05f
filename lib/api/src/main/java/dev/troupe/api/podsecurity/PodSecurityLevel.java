package dev.troupe.api.podsecurity;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A level of the Pod Security Standards, with the checks of all releases up to Kubernetes 1.37.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/security/pod-security-standards/">Pod Security Standards</a>
 */
public enum PodSecurityLevel {
    PRIVILEGED,
    BASELINE,
    RESTRICTED;

    /** The level with this name in labels; empty if there is none. */
    public static Optional<PodSecurityLevel> of(String name) {
        for (PodSecurityLevel level : values()) {
            if (level.label().equals(name)) {
                return Optional.of(level);
            }
        }
        return Optional.empty();
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The pod's violations, with the texts of kube-apiserver; empty if it complies. */
    List<PodSecurityViolation> violations(JsonNode metadata, JsonNode spec, PodSecurityVersion version) {
        Violations found = new Violations(spec, version);
        if (this != PRIVILEGED) {
            Baseline.check(metadata, found, this == RESTRICTED);
        }
        if (this == RESTRICTED) {
            Restricted.check(found);
        }
        return found.found();
    }
}
