package dev.troupe.storage.operation;

import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.StoredObject;
import java.util.List;
import java.util.Map;

/** The scheduler's opinion of where pods could run if their volumes were there. */
@FunctionalInterface
public interface PodFit {
    /** The cause for each of these nodes that could not run all the pods together. */
    Map<String, String> obstacles(ChangeFeed feed, List<StoredObject> pods, List<String> nodes);
}
