package dev.troupe.node.adapter;

import dev.troupe.node.AgentAccess;
import dev.troupe.node.NodeAgentSettings;
import dev.troupe.node.archive.ArchiveSettings;
import dev.troupe.node.archive.LogArchive;
import dev.troupe.node.port.ContainerRuntime;
import dev.troupe.node.usage.UsageMeter;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.node.NodeAccess;
import java.time.Duration;

/** Access to the pods of an agent that measures nothing and keeps no logs. */
final class AgentAccesses {
    private AgentAccesses() {}

    static NodeAccess of(NodeAgentSettings settings, ContainerRuntime runtime, ChangeFeed feed) {
        ArchiveSettings none = new ArchiveSettings(0, Duration.ZERO, 1, 1, settings.storage());
        LogArchive archive = new LogArchive(settings.name(), settings.paths(), none);
        return new AgentAccess(settings, runtime, feed, new UsageMeter(settings, runtime), archive);
    }
}
