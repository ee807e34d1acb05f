package dev.troupe.nodeprocess;

import dev.troupe.api.Failures;
import dev.troupe.nodeprocess.settings.NodeConfig;
import dev.troupe.protocol.feed.ChangeFeed;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file that tells the launcher that this node serves and is Ready. */
final class ReadyFile {
    private static final Logger LOG = LoggerFactory.getLogger(ReadyFile.class);

    private ReadyFile() {}

    /**
     * Writes the file as soon as this run's agent has found the node ready and all readers here see it. Until then the
     * Node object has the state of the previous run.
     */
    static void writeWhenReady(NodeConfig node, ChangeFeed feed, NodeAgentHandle agent) {
        agent.ready()
                .thenCompose(feed::await)
                .thenRun(() -> {
                    try {
                        Files.writeString(node.readyFile(), Instant.now().toString());
                    } catch (IOException e) {
                        LOG.warn("cannot write {}: {}", node.readyFile(), Failures.text(e));
                    }
                })
                .exceptionally(failure -> {
                    LOG.warn("cannot wait until this node is ready: {}", Failures.text(failure));
                    return null;
                });
    }
}
