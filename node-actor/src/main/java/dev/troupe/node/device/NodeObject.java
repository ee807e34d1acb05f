package dev.troupe.node.device;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.node.plan.node.ExtendedResources;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.feed.ChangeFeed;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This machine's Node in the API. */
public record NodeObject(String name, ChangeFeed feed, EventRecorder events) {
    private static final Logger LOG = LoggerFactory.getLogger(NodeObject.class);

    boolean hasFromUser(String resource) {
        return feed.find(key())
                .filter(node -> ExtendedResources.isSetByUser(node.tree(), resource))
                .isPresent();
    }

    /** False while the Node is not known. */
    boolean hasNoneOf(String resource) {
        return feed.find(key())
                .filter(node -> ExtendedResources.capacity(node.tree(), resource) == 0)
                .isPresent();
    }

    void warn(String message) {
        LOG.warn("{}", message);
        feed.find(key())
                .ifPresent(node -> events.record(node, "", "Warning", "DevicePluginFailed", message, "kubelet"));
    }

    private ResourceKey key() {
        return ResourceKey.clusterScoped(Resources.NODES, name);
    }
}
