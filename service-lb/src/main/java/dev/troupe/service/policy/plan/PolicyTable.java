package dev.troupe.service.policy.plan;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.WorkLimit;
import dev.troupe.service.plan.NftFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The desired content of the node's table of policies in one family, and the changes that the kernel does not have yet.
 * So the cost of a change depends on its size only. Confined to one thread.
 *
 * <p>Two chains see each forwarded packet: the first evaluates the policies of the sending pod, the second those of the
 * receiving pod. A map finds the chain for a pod's address, which ends with a drop; pods without policies are in
 * neither map. A packet that the first chain accepts still passes the second.
 *
 * <p>The cluster's DNS has an address of the node: a third chain evaluates the policies of pods that send there.
 * It comes before the translation to another node's server, and the first chain does not evaluate these packets again.
 *
 * <p>Every pod has a link-local IPv6 address, which no policy knows. So the bridge forwards nothing from or to such
 * addresses, and no IPv6 multicast, except neighbour discovery: pods need it to find each other, as they need ARP.
 */
public final class PolicyTable {
    /** The table with everything that belongs to policies in the kernel's rules. */
    public static final String NAME = "troupe_policies";

    /** The pairs of a pod's address and itself: a pod can always reach itself. */
    static final String SELVES = "selves";

    /** A set has an element for each pod that it selects, and their number is not known when a policy is judged. */
    private static final int ENTRIES_PER_SET = 25;

    private static final String SKELETON = """
            table $ip %1$s {
              map %2$s {
                type $address : verdict
              }
              map %3$s {
                type $address : verdict
              }
              set %4$s {
                type $address . $address
              }
              chain sent {
                type filter hook forward priority -2; policy accept;
            %7$s%8$s    ct state established,related accept
            %6$s    $ip saddr . $ip daddr @%4$s accept
                $ip saddr vmap @%2$s
              }
              chain received {
                type filter hook forward priority -1; policy accept;
            %7$s    ct state established,related accept
                $ip saddr . $ip daddr @%4$s accept
                $ip daddr vmap @%3$s
              }
            %5$s}
            """;
    private static final String TO_DNS = """
              chain asked {
                type filter hook prerouting priority mangle; policy accept;
                ct state established,related accept
                $ip daddr %1$s $ip saddr vmap @%2$s
              }
            """;

    private static final String NEIGHBOUR_DISCOVERY = """
                iifname "%1$s" oifname "%1$s" icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert } ip6 hoplimit 255 accept
            """;
    private static final String LINK_ONLY = """
                iifname "%1$s" oifname "%1$s" ip6 saddr { ::, fe80::/10 } drop
                iifname "%1$s" oifname "%1$s" ip6 daddr { fe80::/10, ff00::/8 } drop
            """;

    /** The types of elements. */
    enum Kind {
        ADDRESSES("$address"),
        PORTS("$address . inet_proto . inet_service");

        private final String type;

        Kind(String type) {
            this.type = type;
        }
    }

    /** Elements by their keys; the value is a map's target, empty in sets. */
    private final SortedMap<String, SortedMap<String, String>> elements = new TreeMap<>();

    private final SortedMap<String, Kind> sets = new TreeMap<>();
    private final SortedMap<String, List<String>> chains = new TreeMap<>();

    /** The kernel's version of what has changed since the last script; empty if it has none. */
    private final SortedMap<String, Optional<List<String>>> changedChains = new TreeMap<>();

    private final SortedMap<String, Boolean> changedSets = new TreeMap<>();
    private final SortedMap<String, SortedMap<String, Optional<String>>> changedElements = new TreeMap<>();
    private final IpFamily family;
    private final NftFamily nft;
    private final String table;

    PolicyTable(IpFamily family) {
        this.family = family;
        this.nft = NftFamily.of(family);
        this.table = nft.ip() + " " + NAME + " ";
        elements.put(Direction.EGRESS.pods, new TreeMap<>());
        elements.put(Direction.INGRESS.pods, new TreeMap<>());
        elements.put(SELVES, new TreeMap<>());
    }

    IpFamily family() {
        return family;
    }

    /** The pod's address in this table; empty if it has none of the family. */
    String address(PolicyPod pod) {
        for (IpAddress address : pod.addresses()) {
            if (IpFamily.of(address) == family) {
                return address.toString();
            }
        }
        return "";
    }

    void addSet(String name, Kind kind) {
        WorkLimit.keep(ENTRIES_PER_SET);
        changedSets.putIfAbsent(name, sets.containsKey(name));
        sets.put(name, kind);
        elements.put(name, new TreeMap<>());
    }

    void removeSet(String name) {
        changedSets.putIfAbsent(name, sets.containsKey(name));
        List.copyOf(elements.getOrDefault(name, new TreeMap<>()).keySet()).forEach(element -> remove(name, element));
        elements.remove(name);
        sets.remove(name);
    }

    /** @param value empty for an element of a set */
    void put(String collection, String element, String value) {
        String before = of(collection).put(element, value);
        if (!value.equals(before)) {
            changed(collection).putIfAbsent(element, Optional.ofNullable(before));
        }
    }

    void remove(String collection, String element) {
        String before = of(collection).remove(element);
        if (before != null) {
            changed(collection).putIfAbsent(element, Optional.of(before));
        }
    }

    private SortedMap<String, String> of(String collection) {
        SortedMap<String, String> found = elements.get(collection);
        if (found == null) {
            throw new IllegalArgumentException("no such set: " + collection);
        }
        return found;
    }

    private SortedMap<String, Optional<String>> changed(String collection) {
        return changedElements.computeIfAbsent(collection, name -> new TreeMap<>());
    }

    void putChain(String name, List<String> rules) {
        List<String> before = chains.put(name, List.copyOf(rules));
        changedChains.putIfAbsent(name, Optional.ofNullable(before));
    }

    void removeChain(String name) {
        List<String> before = chains.remove(name);
        if (before != null) {
            changedChains.putIfAbsent(name, Optional.of(before));
        }
    }

    /** Whether no pod of the node has policies and an address of this family. */
    boolean isEmpty() {
        return of(Direction.EGRESS.pods).isEmpty() && of(Direction.INGRESS.pods).isEmpty();
    }

    /** The kernel has got all changes so far, or needs none of them. */
    void forgetChanges() {
        changedChains.clear();
        changedSets.clear();
        changedElements.clear();
    }

    /** Deletes the tables of both families; harmless if there are none. */
    public static String remove() {
        return NftFamily.of(IpFamily.V4).removal(NAME)
                + NftFamily.of(IpFamily.V6).removal(NAME);
    }

    /**
     * The script that creates the table.
     *
     * @param bridge the network device that connects the node's pods
     * @param dnsAddress at which the node serves DNS, in any family
     */
    String full(String bridge, Optional<IpAddress> dnsAddress) {
        changedChains.clear();
        chains.keySet().forEach(chain -> changedChains.put(chain, Optional.empty()));
        changedSets.clear();
        sets.keySet().forEach(set -> changedSets.put(set, false));
        changedElements.clear();
        elements.forEach((collection, all) ->
                all.keySet().forEach(element -> changed(collection).put(element, Optional.empty())));
        Optional<IpAddress> dns = dnsAddress.filter(address -> IpFamily.of(address) == family);
        boolean hasLinkAddresses = family == IpFamily.V6;
        return nft.fill(
                        SKELETON,
                        NAME,
                        Direction.EGRESS.pods,
                        Direction.INGRESS.pods,
                        SELVES,
                        dns.map(address -> nft.fill(TO_DNS, address, Direction.EGRESS.pods))
                                .orElse(""),
                        dns.map(address -> nft.fill("    ct original $ip daddr %s accept\n", address))
                                .orElse(""),
                        hasLinkAddresses ? NEIGHBOUR_DISCOVERY.formatted(bridge) : "",
                        hasLinkAddresses ? LINK_ONLY.formatted(bridge) : "")
                + delta();
    }

    /** The script for the changes. References are removed before their targets, and added after them. */
    String delta() {
        List<String> lines = new ArrayList<>();
        elementLines(lines, "delete", true);
        changedSets.forEach((set, known) -> {
            Kind kind = sets.get(set);
            if (!known && kind != null) {
                lines.add("add set " + table + set + " { type " + nft.fill(kind.type) + "; }");
            }
        });
        changedChains.forEach((chain, before) -> {
            if (before.isEmpty() && chains.containsKey(chain)) {
                lines.add("add chain " + table + chain);
            }
        });
        elementLines(lines, "delete", false);
        elementLines(lines, "add", false);
        changedChains.forEach((chain, before) -> {
            if (before.isPresent() && !before.get().equals(chains.get(chain))) {
                lines.add("flush chain " + table + chain);
            }
        });
        changedChains.forEach((chain, before) -> {
            List<String> rules = chains.get(chain);
            if (rules != null && !rules.equals(before.orElse(null))) {
                rules.forEach(rule -> lines.add("add rule " + table + chain + " " + rule));
            }
        });
        elementLines(lines, "add", true);
        changedChains.forEach((chain, before) -> {
            if (before.isPresent() && !chains.containsKey(chain)) {
                lines.add("delete chain " + table + chain);
            }
        });
        changedSets.forEach((set, known) -> {
            if (known && !sets.containsKey(set)) {
                lines.add("delete set " + table + set);
            }
        });
        return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
    }

    /** @param maps whether to write the elements of maps, which refer to chains, or those of sets */
    private void elementLines(List<String> lines, String verb, boolean maps) {
        changedElements.forEach((collection, changed) -> {
            SortedMap<String, String> now = elements.get(collection);
            boolean isMap = !collection.equals(SELVES) && !sets.containsKey(collection) && now != null;
            if (isMap != maps || now == null) {
                return;
            }
            List<String> named = new ArrayList<>();
            changed.forEach((element, before) -> {
                String value = now.get(element);
                if (before.equals(Optional.ofNullable(value))) {
                    return;
                }
                if (verb.equals("delete") && before.isPresent()) {
                    named.add(element);
                } else if (verb.equals("add") && value != null) {
                    named.add(value.isEmpty() ? element : element + " : " + value);
                }
            });
            if (!named.isEmpty()) {
                lines.add(verb + " element " + table + collection + " { " + String.join(", ", named) + " }");
            }
        });
    }
}
