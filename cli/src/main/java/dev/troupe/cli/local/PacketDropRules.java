package dev.troupe.cli.local;

import java.util.List;

/**
 * The nftables rules by which a host drops packets from others. They select senders by MAC address, so that they
 * include addresses that move between nodes, and ARP.
 */
final class PacketDropRules {
    /** Rules that drop nothing. */
    static final String NOTHING = """
            table netdev troupe_loss
            delete table netdev troupe_loss
            """;

    private PacketDropRules() {}

    /** @param senders MAC addresses */
    static String rules(List<String> senders) {
        return senders.isEmpty() ? NOTHING : NOTHING + """
                        table netdev troupe_loss {
                          set senders { type ether_addr; elements = { %s } }
                          chain arriving {
                            type filter hook ingress device "eth0" priority 0
                            ether saddr @senders drop
                          }
                        }
                        """.formatted(String.join(", ", senders));
    }
}
