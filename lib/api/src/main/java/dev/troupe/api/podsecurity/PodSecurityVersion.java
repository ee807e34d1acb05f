package dev.troupe.api.podsecurity;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The Kubernetes release whose checks a level has.
 *
 * @param minor the minor release of Kubernetes 1; {@link #LATEST} has the highest number
 */
public record PodSecurityVersion(int minor) {
    public static final PodSecurityVersion LATEST = new PodSecurityVersion(Integer.MAX_VALUE);

    private static final Pattern RELEASE = Pattern.compile("v1\\.(0|[1-9][0-9]{0,8})");

    /** Reads {@code latest} or {@code v1.x}; empty for other texts. */
    public static Optional<PodSecurityVersion> of(String text) {
        Matcher release = RELEASE.matcher(text);
        if (release.matches()) {
            return Optional.of(new PodSecurityVersion(Integer.parseInt(release.group(1))));
        }
        return text.equals("latest") ? Optional.of(LATEST) : Optional.empty();
    }

    boolean since(int release) {
        return minor >= release;
    }

    @Override
    public String toString() {
        return equals(LATEST) ? "latest" : "v1." + minor;
    }
}
