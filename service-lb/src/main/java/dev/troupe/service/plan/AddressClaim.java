package dev.troupe.service.plan;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a node tells the others on its link about the addresses of load balancers, with each heartbeat.
 *
 * @param priority only the nodes with the highest one may hold an address
 * @param addresses those that the node holds
 */
public record AddressClaim(int priority, Set<String> addresses) {
    /** The priority of a node that is starting, or whose machine shuts down. It takes no address. */
    public static final int UNAVAILABLE = 0;

    /** The priority of a node that has been without the control plane for minutes. */
    public static final int STALE = 1;

    /** The priority of all other nodes. */
    public static final int HEALTHY = 2;

    private static final String PREFIX = "troupe claim 1 ";

    public AddressClaim {
        addresses = Set.copyOf(addresses);
    }

    /** The content of its datagram. */
    public String text() {
        return PREFIX + priority + " " + String.join(" ", addresses);
    }

    /** Reads a {@link #text}; empty for any other datagram. */
    public static Optional<AddressClaim> read(String text) {
        if (!text.matches(PREFIX + "\\d [0-9a-f.: ]*")) {
            return Optional.empty();
        }
        List<String> words = List.of(text.substring(PREFIX.length()).strip().split(" ", -1));
        return Optional.of(
                new AddressClaim(Integer.parseInt(words.getFirst()), Set.copyOf(words.subList(1, words.size()))));
    }
}
