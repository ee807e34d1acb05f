package dev.troupe.vxlan;

import com.typesafe.config.Config;
import java.util.Arrays;
import java.util.Locale;

/**
 * {@code troupe.overlay} and {@code troupe.network} of the configuration, whose reference.conf explains each entry.
 *
 * @param device the name of the network device
 * @param vni the number of the virtual network
 * @param udpPort the port on which all nodes receive
 * @param vtep what encapsulates frames on this node
 */
public record OverlaySettings(String device, int vni, int udpPort, VtepChoice vtep) {

    /** What encapsulates frames in datagrams. */
    public enum VtepChoice {
        /** The kernel; if it does not support VXLAN, the node cannot reach other nodes' pods. */
        KERNEL,
        /** Troupe's own process. */
        USER,
        /** The kernel if it supports VXLAN, otherwise Troupe's own process. */
        AUTO;

        /**
         * Reads the value in configurations and on command lines.
         *
         * @throws IllegalArgumentException if it is none of them
         */
        public static VtepChoice parse(String text) {
            for (VtepChoice choice : values()) {
                if (choice.text().equals(text)) {
                    return choice;
                }
            }
            throw new IllegalArgumentException("unknown way to forward between nodes: \"" + text + "\"; use one of "
                    + String.join(
                            ", ", Arrays.stream(values()).map(VtepChoice::text).toList()));
        }

        /** Returns the value as configurations spell it. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Reads the settings from the whole configuration. */
    public static OverlaySettings from(Config root) {
        Config overlay = root.getConfig("troupe.overlay");
        return new OverlaySettings(
                overlay.getString("device"),
                overlay.getInt("vni"),
                overlay.getInt("port"),
                VtepChoice.parse(root.getString("troupe.network.vtep")));
    }
}
