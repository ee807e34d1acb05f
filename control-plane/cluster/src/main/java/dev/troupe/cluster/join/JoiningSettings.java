package dev.troupe.cluster.join;

import com.typesafe.config.Config;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.protocol.join.NodeCredentials;
import dev.troupe.protocol.network.ClusterNetwork;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The section {@code troupe.joining}, whose reference.conf explains each entry.
 *
 * @param announced whether the control nodes announce the endpoint's address
 * @param workerDomains the domains below which the names of workers may be in their certificates
 * @param overlay the numbers of {@code troupe.overlay}
 * @param firstTokens a file with tokens to create in the cluster
 */
public record JoiningSettings(
        ClusterNetwork ranges,
        String endpoint,
        boolean announced,
        List<String> certificateNames,
        List<String> workerDomains,
        NodeCredentials.Overlay overlay,
        Optional<Path> firstTokens) {

    public JoiningSettings {
        certificateNames = List.copyOf(certificateNames);
        workerDomains = List.copyOf(workerDomains);
    }

    /** Reads the settings from the root of the configuration. */
    public static JoiningSettings from(Config root) {
        Config config = root.getConfig("troupe.joining");
        String tokens = config.getString("first-tokens");
        return new JoiningSettings(
                ranges(root),
                config.getString("endpoint"),
                config.getBoolean("announced"),
                config.getStringList("certificate-names"),
                config.getStringList("worker-domains"),
                new NodeCredentials.Overlay(
                        root.getInt("troupe.overlay.vni"),
                        root.getInt("troupe.overlay.port"),
                        config.getStringList("disabled")),
                tokens.isEmpty() ? Optional.empty() : Optional.of(Path.of(tokens)));
    }

    /** The network of the settings alone, without later changes. */
    public static ClusterNetwork ranges(Config root) {
        Config config = root.getConfig("troupe.joining");
        return ClusterNetwork.read(
                ClusterNetwork.KEYS.stream().collect(Collectors.toMap(key -> key, config::getString)));
    }

    /**
     * Whether a worker's certificate may contain this name or address. A worker chooses its name, and with that of a website
     * it could pose as the website to all who trust the cluster's CA.
     */
    boolean certifies(String name) {
        return !name.contains(".")
                || CertificateAuthority.isAddress(name)
                || workerDomains.stream().anyMatch(domain -> name.endsWith('.' + domain.toLowerCase(Locale.ROOT)));
    }

    /** The settings for a joining machine. */
    NodeCredentials.Network network(ClusterNetwork current) {
        return NodeCredentials.Network.of(current, overlay, endpoint, announced, certificateNames);
    }
}
