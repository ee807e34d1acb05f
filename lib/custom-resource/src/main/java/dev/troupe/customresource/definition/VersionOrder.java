package dev.troupe.customresource.definition;

import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Orders versions as Kubernetes prefers them: {@code v2, v1, v1beta2, v1beta1, v1alpha1}, then other names
 * alphabetically.
 */
public final class VersionOrder {
    private static final Pattern KUBERNETES = Pattern.compile("v([1-9][0-9]{0,17})(?:(alpha|beta)([1-9][0-9]{0,17}))?");

    private VersionOrder() {}

    /** @param stability 0 for other names, then alpha, beta, stable */
    private record Rank(int stability, long major, long minor, String name) {}

    /** The preferred version first. */
    public static Comparator<String> preferredFirst() {
        return Comparator.comparing(
                VersionOrder::rank,
                Comparator.comparingInt(Rank::stability)
                        .thenComparingLong(Rank::major)
                        .thenComparingLong(Rank::minor)
                        .reversed()
                        .thenComparing(Rank::name));
    }

    private static Rank rank(String version) {
        Matcher matcher = KUBERNETES.matcher(version);
        if (!matcher.matches()) {
            return new Rank(0, 0, 0, version);
        }
        long major = Long.parseLong(matcher.group(1));
        if (matcher.group(2) == null) {
            return new Rank(3, major, 0, version);
        }
        return new Rank(matcher.group(2).equals("beta") ? 2 : 1, major, Long.parseLong(matcher.group(3)), version);
    }
}
