package dev.troupe.vxlan.encryption;

import com.typesafe.config.Config;
import dev.troupe.vxlan.encryption.plan.NodeSite;
import java.time.Duration;
import java.util.Set;

/**
 * The settings {@code troupe.wireguard}.
 *
 * @param keyLifetime how long a key is used, or zero if keys are replaced only on demand
 * @param clearPorts TCP ports of nodes that are reached without the tunnel, besides Troupe's own
 */
public record EncryptionSettings(int udpPort, Duration keyLifetime, NodeSite site, Set<Integer> clearPorts) {

    public EncryptionSettings {
        clearPorts = Set.copyOf(clearPorts);
        requirePort(udpPort);
        clearPorts.forEach(EncryptionSettings::requirePort);
        if (!keyLifetime.isZero() && keyLifetime.compareTo(Duration.ofMinutes(1)) < 0) {
            throw new IllegalArgumentException(
                    "troupe.wireguard.key-lifetime must be 0 or at least a minute: " + keyLifetime);
        }
    }

    private static void requirePort(int port) {
        if (port < 1 || port > Character.MAX_VALUE) {
            throw new IllegalArgumentException("not a port in troupe.wireguard: " + port);
        }
    }

    /** @throws IllegalArgumentException for an invalid value */
    public static EncryptionSettings from(Config config) {
        Config own = config.getConfig("troupe.wireguard");
        return new EncryptionSettings(
                own.getInt("port"),
                own.getDuration("key-lifetime"),
                new NodeSite(own.getString("site"), own.getString("external-endpoint")),
                Set.copyOf(own.getIntList("clear-ports")));
    }
}
