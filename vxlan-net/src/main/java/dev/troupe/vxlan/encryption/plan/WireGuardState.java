package dev.troupe.vxlan.encryption.plan;

import dev.troupe.api.IpNetwork;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The configuration of the WireGuard device, without its private key.
 *
 * @param publicKey empty if it has none
 */
public record WireGuardState(String publicKey, int udpPort, List<Session> peers) {
    /** WireGuard renews a session after two minutes, and does not use one that is older than three. */
    private static final Duration SESSION = Duration.ofMinutes(3);

    /**
     * One peer.
     *
     * @param endpoint from which its last packet came, or the configured one; empty for none
     * @param allowed in CIDR notation
     * @param handshake the latest one; the epoch for none
     */
    public record Session(String key, String endpoint, Set<IpNetwork> allowed, Instant handshake, boolean keptAlive) {
        boolean isLive(Instant now) {
            return handshake.plus(SESSION).isAfter(now);
        }
    }

    /** Reads the output of {@code wg show DEVICE dump}, from which the first column of the first line is cut. */
    public static WireGuardState parse(String dump) {
        List<String[]> lines = dump.lines().map(line -> line.split("\t", -1)).toList();
        List<Session> peers = lines.stream()
                .skip(1)
                .map(columns -> new Session(
                        columns[0],
                        value(columns[2]),
                        Arrays.stream(columns[3].split(","))
                                .flatMap(range -> IpNetwork.read(range).stream())
                                .collect(Collectors.toSet()),
                        Instant.ofEpochSecond(Long.parseLong(columns[4])),
                        !columns[7].equals("off")))
                .toList();
        return new WireGuardState(value(lines.getFirst()[0]), Integer.parseInt(lines.getFirst()[1]), peers);
    }

    private static String value(String column) {
        return column.equals("(none)") ? "" : column;
    }

    /** The peers, by their keys. */
    Map<String, Session> byKey() {
        return peers.stream().collect(Collectors.toMap(Session::key, peer -> peer));
    }
}
