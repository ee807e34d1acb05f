package dev.troupe.controllermanager;

import com.typesafe.config.Config;
import dev.troupe.cluster.bootstrap.NetworkPart;
import java.util.Set;

/** Which parts of the network Troupe provides in this cluster. */
public record NetworkSwitches(Set<NetworkPart> disabled) {
    public NetworkSwitches {
        disabled = Set.copyOf(disabled);
    }

    /** Reads the settings from the root of the configuration. */
    public static NetworkSwitches from(Config root) {
        return new NetworkSwitches(NetworkPart.parseAll(root.getStringList(NetworkPart.SETTING)));
    }

    /** Whether any part uses the node's table of packet rules. */
    public boolean needsPacketRules() {
        return enabled(NetworkPart.SERVICE_PROXY) || enabled(NetworkPart.HOST_PORTS) || enabled(NetworkPart.MASQUERADE);
    }

    public boolean enabled(NetworkPart part) {
        return !disabled.contains(part);
    }
}
