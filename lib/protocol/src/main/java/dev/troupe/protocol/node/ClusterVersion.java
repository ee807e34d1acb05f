package dev.troupe.protocol.node;

import dev.troupe.api.view.NodeView;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Says what a node, or each of several nodes, can do. It is the only way in which code may ask that (ADR 101). A release raises
 * {@link #CURRENT} if it adds anything that an older node would ignore or misread.
 */
public record ClusterVersion(int number) {
    public static final ClusterVersion CURRENT = new ClusterVersion(8);

    /** Stands for all that declare no number: the first releases, and Nodes that no agent of Troupe has reported. */
    public static final ClusterVersion UNDECLARED = new ClusterVersion(3);

    private static final String PREFIX = "TroupeClusterVersion";
    private static final Pattern DECLARATION = Pattern.compile(PREFIX + "\\d{1,6}");

    /** A Node's {@code status.declaredFeatures}. Each version replaces that list, so it is also right after a rollback. */
    public static final List<String> NODE_FEATURES =
            List.of("RestartAllContainersOnContainerExits", PREFIX + CURRENT.number);

    /** A control node's roles in the gossip cluster. */
    public static final List<String> MEMBER_ROLES = List.of(PREFIX + CURRENT.number);

    /** The version that a node has declared, by its {@link #NODE_FEATURES} or its {@link #MEMBER_ROLES}. */
    public static ClusterVersion declaredBy(Collection<String> names) {
        for (String name : names) {
            if (name.startsWith(PREFIX) && DECLARATION.matcher(name).matches()) {
                return new ClusterVersion(Integer.parseInt(name.substring(PREFIX.length())));
            }
        }
        return UNDECLARED;
    }

    public static ClusterVersion of(NodeView node) {
        return declaredBy(node.status().declaredFeatures());
    }

    /**
     * Returns whether a Troupe older than the {@link OldestRelease} has last reported this Node. The machine may be
     * down, or may have been upgraded since, as in a stopped cluster that starts with this version.
     */
    public static boolean isRetired(NodeView node) {
        return node.status().kubeletVersion().endsWith("-troupe") && !of(node).has(ClusterFeature.BASE);
    }

    /** Returns the lowest of these versions, whose features all of them support; {@link #CURRENT} if there are none. */
    public static ClusterVersion lowest(Stream<ClusterVersion> versions) {
        return versions.min(Comparator.comparingInt(ClusterVersion::number)).orElse(CURRENT);
    }

    public boolean has(ClusterFeature feature) {
        return number >= feature.since();
    }
}
