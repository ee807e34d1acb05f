package dev.troupe.service.loadbalancer;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Which other nodes have sent heartbeats recently. Times are those of {@link System#nanoTime}. */
final class AnnouncerPeers {
    private static final int MAX_LOST_CLAIMS = 3;

    private final Duration silence;
    private final Map<String, Long> heard = new HashMap<>();
    private final Map<String, Integer> beatsSinceClaim = new HashMap<>();

    /** @param silence after which a node counts as gone */
    AnnouncerPeers(Duration silence) {
        this.silence = silence;
    }

    /** A node has sent a heartbeat. */
    void here(String node, long now) {
        heard.put(node, now);
        beatsSinceClaim.merge(node, 1, Integer::sum);
    }

    /** A node has sent a claim. */
    void claimed(String node) {
        beatsSinceClaim.remove(node);
    }

    /** Whether a node is present and runs a version that knows no claims. */
    boolean ignoresClaims(String node) {
        return heard.containsKey(node) && beatsSinceClaim.getOrDefault(node, 0) > MAX_LOST_CLAIMS;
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
