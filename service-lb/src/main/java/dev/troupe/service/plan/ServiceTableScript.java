package dev.troupe.service.plan;

import dev.troupe.api.IpFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Writes changes of Services in nft's language, for the table of one family. */
final class ServiceTableScript {
    private final String table;
    private final String addressType;

    ServiceTableScript(IpFamily family) {
        this.table = NftablesScript.table(family) + " ";
        this.addressType = NftFamily.of(family).addressType();
    }

    /**
     * The script that turns one into the other, as one transaction: it contains the differences only, and is empty if
     * there are none. Shared chains must exist.
     */
    String delta(ServiceTable from, ServiceTable to) {
        List<String> lines = new ArrayList<>();
        elements("delete", ServiceTable.ADDRESSES, from.addresses(), to.addresses(), lines);
        elements("delete", ServiceTable.NODE_PORTS, from.nodePorts(), to.nodePorts(), lines);
        backends("delete", ServiceTable.BACKENDS, from.backends(), to.backends(), lines);
        backends("delete", ServiceTable.NODE_BACKENDS, from.nodeBackends(), to.nodeBackends(), lines);
        members("delete", from.balancers(), to.balancers(), lines);
        to.stays().forEach((set, seconds) -> {
            if (!from.stays().containsKey(set)) {
                lines.add("add set " + table + set + " { type " + addressType + "; flags dynamic,timeout; timeout "
                        + seconds + "s; size 65535; }");
            }
        });
        to.chains().keySet().stream()
                .filter(chain -> !from.chains().containsKey(chain))
                .forEach(chain -> lines.add("add chain " + table + chain));
        from.chains().forEach((chain, rules) -> {
            if (!rules.equals(to.chains().get(chain))) {
                lines.add("flush chain " + table + chain);
            }
        });
        to.chains().forEach((chain, rules) -> {
            if (!rules.equals(from.chains().get(chain))) {
                rules.forEach(rule -> lines.add("add rule " + table + chain + " " + rule));
            }
        });
        members("add", to.balancers(), from.balancers(), lines);
        backends("add", ServiceTable.BACKENDS, to.backends(), from.backends(), lines);
        backends("add", ServiceTable.NODE_BACKENDS, to.nodeBackends(), from.nodeBackends(), lines);
        elements("add", ServiceTable.ADDRESSES, to.addresses(), from.addresses(), lines);
        elements("add", ServiceTable.NODE_PORTS, to.nodePorts(), from.nodePorts(), lines);
        from.chains().keySet().stream()
                .filter(chain -> !to.chains().containsKey(chain))
                .forEach(chain -> lines.add("delete chain " + table + chain));
        from.stays().keySet().stream()
                .filter(set -> !to.stays().containsKey(set))
                .forEach(set -> lines.add("delete set " + table + set));
        return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
    }

    /** One line for all elements that only {@code some} has, or has with another value. */
    private void elements(
            String verb, String map, Map<String, String> some, Map<String, String> others, List<String> lines) {
        List<String> elements = some.entrySet().stream()
                .filter(entry -> !entry.getValue().equals(others.get(entry.getKey())))
                .map(entry -> verb.equals("add") ? entry.getKey() + " : " + entry.getValue() : entry.getKey())
                .toList();
        if (!elements.isEmpty()) {
            lines.add(verb + " element " + table + map + " { " + String.join(", ", elements) + " }");
        }
    }

    /** Each protocol has its own map of backends, whose keys do not contain the protocol. */
    private void backends(
            String verb, String map, Map<String, String> some, Map<String, String> others, List<String> lines) {
        for (String protocol : ServiceTable.PROTOCOLS) {
            elements(verb, map + "_" + protocol, of(protocol, some), of(protocol, others), lines);
        }
    }

    private static SortedMap<String, String> of(String protocol, Map<String, String> backends) {
        SortedMap<String, String> found = new TreeMap<>();
        backends.forEach((key, backend) -> {
            if (key.startsWith(protocol + " . ")) {
                found.put(key.substring(protocol.length() + 3), backend);
            } else if (key.contains(" . " + protocol + " . ")) {
                found.put(key.replace(" . " + protocol, ""), backend);
            }
        });
        return found;
    }

    private void members(String verb, SortedSet<String> some, SortedSet<String> others, List<String> lines) {
        SortedSet<String> members = new TreeSet<>(some);
        members.removeAll(others);
        if (!members.isEmpty()) {
            lines.add(verb + " element " + table + ServiceTable.BALANCERS + " { " + String.join(", ", members) + " }");
        }
    }
}
