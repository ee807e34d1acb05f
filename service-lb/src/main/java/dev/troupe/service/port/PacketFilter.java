package dev.troupe.service.port;

import java.io.IOException;
import java.util.Optional;

/** The kernel's packet rules, in the network namespace of this node. */
@FunctionalInterface
public interface PacketFilter {

    /**
     * Applies a script in nft's language, all of it or nothing. Blocking.
     *
     * @throws IOException with nft's message, if it refuses
     */
    void apply(String script) throws IOException;

    /** Returns why {@link #apply} would refuse a script, and changes nothing. Empty if no reason is known. Blocking. */
    default Optional<String> check(String script) {
        return Optional.empty();
    }
}
