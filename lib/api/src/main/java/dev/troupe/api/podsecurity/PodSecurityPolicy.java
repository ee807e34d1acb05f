package dev.troupe.api.podsecurity;

import dev.troupe.api.FieldError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The levels that a namespace's labels select.
 *
 * @param enforce pods that violate it are refused
 * @param audit violations are noted in the audit log
 * @param warn clients are warned of violations
 * @param errors labels with wrong values
 */
public record PodSecurityPolicy(
        PodSecurityStandard enforce, PodSecurityStandard audit, PodSecurityStandard warn, List<FieldError> errors) {
    private static final String PREFIX = "pod-security.kubernetes.io/";

    private static final PodSecurityPolicy NONE = new PodSecurityPolicy(
            PodSecurityStandard.PRIVILEGED, PodSecurityStandard.PRIVILEGED, PodSecurityStandard.PRIVILEGED, List.of());

    public static PodSecurityPolicy of(Map<String, String> labels) {
        if (labels.keySet().stream().noneMatch(label -> label.startsWith(PREFIX))) {
            return NONE;
        }
        List<FieldError> errors = new ArrayList<>();
        // As in Kubernetes, a wrong level is the strictest for enforce, and none for the others.
        return new PodSecurityPolicy(
                standard("enforce", labels, PodSecurityLevel.RESTRICTED, errors),
                standard("audit", labels, PodSecurityLevel.PRIVILEGED, errors),
                standard("warn", labels, PodSecurityLevel.PRIVILEGED, errors),
                List.copyOf(errors));
    }

    private static PodSecurityStandard standard(
            String mode, Map<String, String> labels, PodSecurityLevel wrong, List<FieldError> errors) {
        String level = labels.get(PREFIX + mode);
        String version = labels.get(PREFIX + mode + "-version");
        PodSecurityLevel ofLevel = PodSecurityLevel.PRIVILEGED;
        if (level != null) {
            ofLevel = PodSecurityLevel.of(level).orElse(wrong);
            if (PodSecurityLevel.of(level).isEmpty()) {
                errors.add(error(mode, level, "must be one of privileged, baseline, restricted"));
            }
        }
        PodSecurityVersion ofVersion = PodSecurityVersion.LATEST;
        if (version != null) {
            ofVersion = PodSecurityVersion.of(version).orElse(PodSecurityVersion.LATEST);
            if (PodSecurityVersion.of(version).isEmpty()) {
                errors.add(error(mode + "-version", version, "must be \"latest\" or \"v1.x\""));
            }
        }
        return new PodSecurityStandard(ofLevel, ofVersion);
    }

    private static FieldError error(String label, String value, String detail) {
        return FieldError.invalid("metadata.labels[" + PREFIX + label + "]", '"' + value + '"', detail);
    }
}
