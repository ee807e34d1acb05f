package dev.troupe.vxlan.encryption.plan;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The routes into the tunnel, for one family. They have a table of their own, so the host's routes stay as they are. */
public final class RoutePlan {
    /** The number of the routing table. */
    public static final String TABLE = "51821";

    /** The rule for marked packets precedes the main table. The other follows it, for nodes to which it has no route. */
    private static final SortedMap<Integer, String> RULES =
            new TreeMap<>(Map.of(81, " fwmark " + Tunnel.MARK + "/" + Tunnel.MARK, 32_781, ""));

    private RoutePlan() {}

    /**
     * What the kernel has.
     *
     * @param rules the priorities of the rules that lead to the table
     * @param routes the destinations in the table, each with its source
     */
    public record State(Set<Integer> rules, Map<IpAddress, String> routes) {}

    /** The families that the tunnel carries. */
    public static List<IpFamily> families(Tunnel own) {
        return own.addresses().stream().map(IpFamily::of).toList();
    }

    /** The lines for {@code ip -batch}. */
    public static List<String> diff(Tunnel own, IpFamily family, Mesh mesh, State state) {
        IpAddress source = own.address(family).orElseThrow();
        List<String> lines = new ArrayList<>();
        mesh.addresses().stream()
                .filter(address -> IpFamily.of(address) == family)
                .filter(address -> !source.toString().equals(state.routes().get(address)))
                .forEach(address -> lines.add(
                        "route replace %s dev %s src %s table %s".formatted(address, own.device(), source, TABLE)));
        state.routes().keySet().stream()
                .filter(address -> !mesh.addresses().contains(address))
                .sorted()
                .forEach(address -> lines.add("route del " + address + " table " + TABLE));
        RULES.forEach((priority, selector) -> {
            if (!state.rules().contains(priority)) {
                lines.add("rule add pref " + priority + selector + " lookup " + TABLE);
            }
        });
        return lines;
    }

    /** The lines that delete the rules. The routes go with the device. */
    public static List<String> remove(State state) {
        return state.rules().stream()
                .sorted()
                .map(priority -> "rule del pref " + priority + " lookup " + TABLE)
                .toList();
    }
}
