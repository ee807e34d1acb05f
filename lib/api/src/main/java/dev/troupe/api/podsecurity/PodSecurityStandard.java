package dev.troupe.api.podsecurity;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** A level with the checks of a release, written as {@code baseline:v1.30}. */
public record PodSecurityStandard(PodSecurityLevel level, PodSecurityVersion version) {
    public static final PodSecurityStandard PRIVILEGED =
            new PodSecurityStandard(PodSecurityLevel.PRIVILEGED, PodSecurityVersion.LATEST);

    /** The pod's violations, with the texts of kube-apiserver; empty if it complies. */
    public List<PodSecurityViolation> violations(JsonNode metadata, JsonNode spec) {
        return level.violations(metadata, spec, version);
    }

    /** Whether the two differ, and pods that comply with the other may violate this one. */
    public boolean mayForbidMoreThan(PodSecurityStandard other) {
        return level != PodSecurityLevel.PRIVILEGED
                && !equals(other)
                && (!version.equals(other.version) || level.compareTo(other.level) > 0);
    }

    @Override
    public String toString() {
        return level.label() + ':' + version;
    }
}
