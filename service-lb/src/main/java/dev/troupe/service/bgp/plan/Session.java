package dev.troupe.service.bgp.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.IpAddress;
import dev.troupe.api.Json;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The settings of a node's session with a router. All text in it has a form that cannot change the meaning of BIRD's
 * configuration.
 *
 * @param peer the name of the BGPPeer
 */
public record Session(
        String peer,
        IpAddress address,
        int port,
        long peerAsn,
        long localAsn,
        int localPort,
        int holdSeconds,
        boolean multihop,
        Optional<Bfd> bfd,
        Optional<Password> password) {
    private static final Pattern NAME = Pattern.compile("[a-z0-9-]{1,63}");

    /** The timers of BFD. */
    public record Bfd(int intervalMillis, int multiplier) {}

    /** A key for TCP MD5 signatures. The kernel takes 80 bytes, and BIRD's strings have no escapes. */
    public record Password(String text) {
        private static final Pattern ALLOWED = Pattern.compile("[ -~&&[^\"\\\\]]{1,80}");

        public Password {
            if (!ALLOWED.matcher(text).matches()) {
                throw new IllegalArgumentException(
                        "must have 1 to 80 printable ASCII characters, and no double quote, backslash or line break");
            }
        }

        @Override
        public String toString() {
            return "(hidden)";
        }
    }

    public Session {
        if (!NAME.matcher(peer).matches()) {
            throw new IllegalArgumentException("not the name of a BGPPeer: " + peer);
        }
    }

    /** Reads the spec of a valid BGPPeer with its defaults. */
    static Session of(String peer, JsonNode spec, Optional<Password> password) {
        JsonNode bfd = spec.path("bfd");
        return new Session(
                peer,
                IpAddress.parse(Json.text(spec, "address")),
                spec.path("port").asInt(),
                spec.path("peerASN").asLong(),
                spec.path("localASN").asLong(),
                spec.path("localPort").asInt(),
                spec.path("holdTimeSeconds").asInt(),
                spec.path("multihop").asBoolean(),
                bfd.path("enabled").asBoolean()
                        ? Optional.of(new Bfd(
                                bfd.path("intervalMilliseconds").asInt(),
                                bfd.path("multiplier").asInt()))
                        : Optional.empty(),
                password);
    }

    /** The name of its protocol in BIRD, whose symbols have at most 64 characters and no hyphens. */
    public String protocol() {
        return "_" + peer.replace('-', '_');
    }
}
