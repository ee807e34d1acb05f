package dev.troupe.protocol.node;

import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The oldest release that may run beside this one ({@link ClusterFeature#BASE}), and the texts with which older ones
 * are refused (ADR 101).
 */
public final class OldestRelease {
    private static final Map<Integer, Release> BY_CLUSTER_VERSION = Map.of(7, new Release("0.5.0", 37));
    private static final Pattern NUMBERS = Pattern.compile("\\d{1,9}\\.\\d{1,9}\\.\\d{1,9}");

    public static final ClusterVersion CLUSTER_VERSION = new ClusterVersion(ClusterFeature.BASE.since());

    private static final Release RELEASE = Objects.requireNonNull(
            BY_CLUSTER_VERSION.get(CLUSTER_VERSION.number()), "no release is listed for ClusterFeature.BASE");

    /** The minor version of Kubernetes that it reports. */
    public static final int KUBERNETES_MINOR = RELEASE.kubernetesMinor();

    /** The version, as {@code troupe --version} begins it. */
    public static final String NAME = RELEASE.name();

    /** Describes, in error messages, the version of a node that is refused as too old. */
    public static final String OLDER = "a Troupe older than " + NAME;

    /** The upgrade advice at the end of each message that refuses an older node. */
    public static final String WAY =
            "Stop all nodes and start them with the new version, or upgrade node by node to " + NAME + " first";

    private record Release(String name, int kubernetesMinor) {}

    private OldestRelease() {}

    /** Returns whether this release is newer than a version. It is not if the text does not begin with three numbers. */
    public static boolean isNewerThan(String version) {
        Matcher numbers = NUMBERS.matcher(version);
        return numbers.lookingAt() && Arrays.compare(parts(NAME), parts(numbers.group())) > 0;
    }

    private static int[] parts(String numbers) {
        return Arrays.stream(numbers.split("\\.")).mapToInt(Integer::parseInt).toArray();
    }
}
