package dev.troupe.service.bgp.plan;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Rejects packets for announced addresses that no Service has taken, such as those to other ports. The node does not
 * have these addresses, so it would send the packets back to the router, and the router to the node.
 */
public final class StrayPackets {
    private static final String TABLE = "inet troupe_bgp";

    private StrayPackets() {}

    /** Creates the table, or changes it in one transaction. */
    public static String script(SpeakerPlan plan) {
        StringBuilder out = new StringBuilder("""
                add table %1$s
                add chain %1$s forwarded { type filter hook forward priority filter; policy accept; }
                flush chain %1$s forwarded
                """.formatted(TABLE));
        for (IpFamily family : IpFamily.values()) {
            List<IpAddress> routes = plan.routes(family);
            if (!routes.isEmpty()) {
                String all = routes.stream().map(IpAddress::toString).collect(Collectors.joining(", "));
                String header = family == IpFamily.V4 ? "ip" : "ip6";
                String rule = "add rule %s forwarded %s daddr { %s } ".formatted(TABLE, header, all);
                out.append(rule + "meta l4proto tcp reject with tcp reset\n").append(rule + "reject\n");
            }
        }
        return out.toString();
    }

    /** Removes the table, if it exists. */
    public static String remove() {
        return "add table " + TABLE + "\ndelete table " + TABLE + "\n";
    }
}
