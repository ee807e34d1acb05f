package dev.troupe.service.loadbalancer;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Which other nodes have sent heartbeats recently. Times are those of {@link System#nanoTime}. */
final class AnnouncerPeers {
    private final Duration silence;
    private final Map<String, Long> heard = new HashMap<>();

    /** @param silence after which a node counts as gone */
    AnnouncerPeers(Duration silence) {
        this.silence = silence;
    }

    /** A node has sent a heartbeat. */
    void here(String node, long now) {
        heard.put(node, now);
    }

    /** A node is leaving, or was deleted. */
    void gone(String node) {
        heard.remove(node);
    }

    /** The nodes that are present. */
    Set<String> present(long now) {
        heard.values().removeIf(at -> now - at > silence.toNanos());
        return new TreeSet<>(heard.keySet());
    }
}
