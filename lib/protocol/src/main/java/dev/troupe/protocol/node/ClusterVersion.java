package dev.troupe.protocol.node;

import dev.troupe.api.Resources;
import dev.troupe.api.view.NodeView;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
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
    public static final ClusterVersion CURRENT = new ClusterVersion(6);

    /** Ends each message that refuses a node of 0.1.0. */
    public static final String WAY_FROM_RETIRED = "A rolling upgrade from Troupe 0.1.0 goes through 0.2.0 or 0.3.0."
            + " You can also stop all nodes, and then start them with the new version";

    /** Stands for all that declare no number: the releases of 0.1.0, and Nodes that no agent of Troupe has reported. */
    private static final ClusterVersion UNDECLARED = new ClusterVersion(3);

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
     * Returns whether Troupe 0.1.0 has last reported this Node. That version may not run beside this one. The machine may be away,
     * or may have been upgraded since.
     */
    public static boolean isRetired(NodeView node) {
        return isTooOldFor(ClusterFeature.BASE, node);
    }

    /**
     * Returns the sorted names of the Nodes whose Troupe lacks a feature, also if their machines are away. A Node that Troupe has
     * never reported is not among them.
     */
    public static List<String> nodesWithout(ClusterFeature feature, ChangeFeed feed) {
        return feed.list(FeedFilter.of(Resources.NODES)).objects().stream()
                .filter(node -> isTooOldFor(feature, node.asNode()))
                .map(node -> node.key().name())
                .toList();
    }

    /** Returns whether a Troupe that lacks the feature has last reported this Node. */
    public static boolean isTooOldFor(ClusterFeature feature, NodeView node) {
        return node.status().kubeletVersion().endsWith("-troupe") && !of(node).has(feature);
    }

    /** What all of them can do. */
    public static ClusterVersion lowest(Stream<ClusterVersion> versions) {
        return versions.min(Comparator.comparingInt(ClusterVersion::number)).orElse(CURRENT);
    }

    public boolean has(ClusterFeature feature) {
        return number >= feature.since();
    }
}
