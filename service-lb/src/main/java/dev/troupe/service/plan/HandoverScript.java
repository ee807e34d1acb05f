package dev.troupe.service.plan;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;

/**
 * After an address has moved here, passes the packets of TCP connections that this machine does not know to the former holder,
 * for a minute. That machine still translates them, and answers the clients directly.
 */
public final class HandoverScript {
    private static final String TABLE = "troupe_handover";

    /**
     * The chain runs before addresses are translated. A dropped packet leaves no tracked connection behind. After a move there
     * and back, only the hop count keeps a packet from going round.
     */
    private static final String RULES = """
            add table $ip %1$s
            add map $ip %1$s former { type $address : $address; flags timeout; }
            add chain $ip %1$s prerouting { type filter hook prerouting priority mangle; policy accept; }
            flush chain $ip %1$s prerouting
            add rule $ip %1$s prerouting $ip %4$s > 1 ct state new,invalid tcp flags & syn == 0 dup to $ip daddr map @former drop
            add element $ip %1$s former { %2$s timeout 1m : %3$s }
            """;

    private HandoverScript() {}

    /** @param former the former holder's own address, of the same family */
    public static String begin(IpAddress address, IpAddress former) {
        return NftFamily.of(address).fill(RULES, TABLE, address, former, address.isV4() ? "ttl" : "hoplimit");
    }

    /** Ends an earlier handover of the address; fails if there is none. */
    public static String end(IpAddress address) {
        return NftFamily.of(address).fill("delete element $ip %s former { %s }\n", TABLE, address);
    }

    /** Deletes the tables; harmless if there are none. */
    public static String remove() {
        return NftFamily.of(IpFamily.V4).removal(TABLE)
                + NftFamily.of(IpFamily.V6).removal(TABLE);
    }
}
