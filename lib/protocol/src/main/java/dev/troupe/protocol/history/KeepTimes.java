package dev.troupe.protocol.history;

import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.node.NodeKeys;
import dev.troupe.protocol.object.StoredObject;
import java.time.Duration;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;

/** How long the content of deleted objects is kept, {@code troupe.keep-deleted}. Zero erases it at once. */
public record KeepTimes(Duration secrets, Duration volumes) {
    public static final String SECRETS = "troupe.keep-deleted.secrets";
    public static final String VOLUMES = "troupe.keep-deleted.volumes";
    public static final KeepTimes NONE = new KeepTimes(Duration.ZERO, Duration.ZERO);

    /** An annotation with a Secret's own uid. Add-ons set it before they delete the Secret, or what it belongs to. */
    public static final String PRUNED = "troupe.dev/pruned";

    /** How long such a Secret is kept at least. */
    public static final Duration PRUNED_SECRETS = Duration.ofDays(1);

    /** The annotations in which a control node's Node shows its settings, in seconds. */
    public static final String SECRETS_ANNOTATION = "troupe.dev/keep-deleted-secrets";

    public static final String VOLUMES_ANNOTATION = "troupe.dev/keep-deleted-volumes";

    private static final Pattern SECONDS = Pattern.compile("[0-9]{1,10}");

    public KeepTimes {
        if (secrets.isNegative()) {
            throw new IllegalArgumentException(SECRETS + " must not be negative: " + secrets);
        }
        if (volumes.isNegative()) {
            throw new IllegalArgumentException(VOLUMES + " must not be negative: " + volumes);
        }
    }

    /**
     * Returns these times, or the longer ones of other control nodes.
     *
     * @param node the name of the node that has these times; its Node is ignored, because it may still show former ones
     */
    public KeepTimes orLonger(ChangeFeed feed, String node) {
        List<StoredObject> others = feed.list(FeedFilter.of(Resources.NODES)
                        .matching(other -> other.header().labels().containsKey(NodeKeys.CONTROL_LABEL)
                                && !other.key().name().equals(node)))
                .objects();
        return new KeepTimes(
                longest(secrets, others, SECRETS_ANNOTATION), longest(volumes, others, VOLUMES_ANNOTATION));
    }

    private static Duration longest(Duration own, List<StoredObject> nodes, String annotation) {
        return nodes.stream()
                .map(node -> node.metadata().annotation(annotation))
                .filter(SECONDS.asMatchPredicate())
                .map(text -> Duration.ofSeconds(Long.parseLong(text)))
                .reduce(own, BinaryOperator.maxBy(Duration::compareTo));
    }
}
