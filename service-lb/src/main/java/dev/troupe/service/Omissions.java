package dev.troupe.service;

import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.node.NodeKeys;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports objects that this node's rules omit because no rule can express them: in the log, and by an event. The event
 * belongs to the Node. Control nodes also record one for the object, which a worker may not do.
 */
public final class Omissions {
    private static final Logger LOG = LoggerFactory.getLogger(Omissions.class);
    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}+");
    private static final String REASON = "LeftOutOfRules";

    private final ResourceKey node;
    private final ChangeFeed feed;
    private final EventRecorder events;
    private final Map<String, String> told = new ConcurrentHashMap<>();

    /** Creates the reporter of the node with this name. */
    public Omissions(String node, ChangeFeed feed, EventRecorder events) {
        this.node = ResourceKey.clusterScoped(Resources.NODES, node);
        this.feed = feed;
        this.events = events;
    }

    /**
     * Reports an omitted object; the same message only once.
     *
     * @param object the kind and name of the object, such as {@code Service default/web}
     * @param consequence the rest of the sentence about the object, as {@code is not balanced}
     */
    public void leftOut(String object, String consequence, Throwable why) {
        leftOut(object, consequence, Failures.text(why));
    }

    /** Reports an omitted object whose cause is a text. */
    public void leftOut(String object, String consequence, String why) {
        report(object, consequence, why);
    }

    /** Reports an omitted object, also by an event of its own. */
    public void leftOut(ResourceKey key, String object, String consequence, String why) {
        boolean isControlNode = feed.find(node)
                .filter(own -> own.header().labels().containsKey(NodeKeys.CONTROL_LABEL))
                .isPresent();
        report(object, consequence, why)
                .filter(_ -> isControlNode)
                .ifPresent(message -> record(key, "on node " + node.name() + ", " + message));
    }

    /** Returns the message, if it is new. */
    private Optional<String> report(String object, String consequence, String why) {
        // The reason quotes text from users, and a log message must be one line.
        String message =
                CONTROL.matcher(object + " " + consequence + ": " + why).replaceAll(" ");
        if (message.equals(told.put(object, message))) {
            return Optional.empty();
        }
        LOG.warn("{}", message);
        record(node, message);
        return Optional.of(message);
    }

    private void record(ResourceKey key, String message) {
        feed.find(key).ifPresent(object -> events.record(object, "", "Warning", REASON, message, "troupe-network"));
    }

    /** Records that the object is in the rules again, or has been deleted. */
    public void settled(String object) {
        told.remove(object);
    }
}
