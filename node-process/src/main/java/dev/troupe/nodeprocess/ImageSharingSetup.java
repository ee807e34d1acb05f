package dev.troupe.nodeprocess;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.api.RegistryNames;
import dev.troupe.api.Resources;
import dev.troupe.api.view.NodeView;
import dev.troupe.imagesharing.PeerPulls;
import dev.troupe.imagesharing.SharingSettings;
import dev.troupe.node.NodeAgentSettings;
import dev.troupe.node.adapter.ContainerdContent;
import dev.troupe.node.pod.ImagePuller;
import dev.troupe.node.pod.PulledImages;
import dev.troupe.node.port.ContainerRuntime;
import dev.troupe.node.server.ImageTraffic;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wires the sharing of images into a node.
 *
 * @param content empty unless the runtime is the node's own containerd
 */
record ImageSharingSetup(SharingSettings settings, Optional<ContainerdContent> content) {
    private static final Logger LOG = LoggerFactory.getLogger(ImageSharingSetup.class);
    private static final String ANNOTATION = "annotations." + ConfigUtil.quoteString(SharingSettings.ANNOTATION);

    /** The agent's settings, with the annotation that tells other nodes to ask this one. */
    Config announce(Config agent) {
        if (settings.enabled() && content.isEmpty()) {
            LOG.warn("troupe.image-sharing.enabled has no effect, because it needs the node's own containerd");
        }
        // The agent removes no annotations, so a node that has shared before must say that it has stopped.
        return isOn()
                        || content.map(ContainerdContent::inbox)
                                .filter(Files::exists)
                                .isPresent()
                ? agent.withValue(ANNOTATION, ConfigValueFactory.fromAnyRef(Boolean.toString(isOn())))
                : agent;
    }

    ImagePuller start(
            NodeAgentSettings agent,
            ContainerRuntime runtime,
            ImageTraffic traffic,
            ChangeFeed feed,
            InstantSource clock) {
        if (!isOn()) {
            return ImagePuller.of(runtime);
        }
        Path state = agent.paths().state();
        Supplier<List<NodeView>> nodes = () -> feed.list(FeedFilter.of(Resources.NODES)).objects().stream()
                .map(StoredObject::asNode)
                .toList();
        PeerPulls pulls = new PeerPulls(new PeerPulls.Parts(
                agent.name(), settings, state, runtime, content.orElseThrow(), nodes, traffic, clock));
        traffic.answerWith(pulls.answers(new PulledImages(state, agent.imageVerification())));
        // The cluster's own registry decides by node and pod. Its pulls have no secret that another node could check.
        return request -> (RegistryNames.isOwn(request.image()) ? ImagePuller.of(runtime) : pulls).pull(request);
    }

    private boolean isOn() {
        return settings.enabled() && content.isPresent();
    }
}
