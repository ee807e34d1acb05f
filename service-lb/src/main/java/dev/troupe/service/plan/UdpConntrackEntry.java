package dev.troupe.service.plan;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One flow of UDP packets through a Service. The kernel keeps its entry as long as packets arrive, even if the backend
 * does not exist any more: the entry must be deleted explicitly.
 *
 * @param address the destination of the clients, empty for any address of the node
 * @param port at that address
 * @param backend the pod's address, empty for all
 * @param backendPort at that address
 */
public record UdpConntrackEntry(String address, int port, String backend, int backendPort)
        implements Comparable<UdpConntrackEntry> {
    private static final int MANY = 8;
    private static final Comparator<UdpConntrackEntry> ORDER = Comparator.comparing(UdpConntrackEntry::address)
            .thenComparingInt(UdpConntrackEntry::port)
            .thenComparing(UdpConntrackEntry::backend)
            .thenComparingInt(UdpConntrackEntry::backendPort);

    @Override
    public int compareTo(UdpConntrackEntry other) {
        return ORDER.compare(this, other);
    }

    /**
     * The entries to delete after a change of Services: those of removed backends, and those of an address and port
     * that had no backend before. If one address and port has many, all of its entries are deleted.
     */
    public static SortedSet<UdpConntrackEntry> stale(
            SortedSet<UdpConntrackEntry> before, SortedSet<UdpConntrackEntry> after) {
        SortedSet<UdpConntrackEntry> gone = new TreeSet<>(before);
        gone.removeAll(after);
        Map<UdpConntrackEntry, Integer> counts = new HashMap<>();
        gone.forEach(flow -> counts.merge(flow.toAny(), 1, Integer::sum));
        SortedSet<UdpConntrackEntry> stale = new TreeSet<>();
        for (UdpConntrackEntry flow : gone) {
            stale.add(counts.getOrDefault(flow.toAny(), 0) > MANY ? flow.toAny() : flow);
        }
        Set<UdpConntrackEntry> known = new HashSet<>();
        before.forEach(flow -> known.add(flow.toAny()));
        for (UdpConntrackEntry flow : after) {
            if (!known.contains(flow.toAny())) {
                stale.add(flow.toAny());
            }
        }
        return stale;
    }

    /** Those of the kernel's flows that go to a Service, but to none of its present backends. */
    public static List<UdpConntrackEntry> outdated(Set<UdpConntrackEntry> tracked, Set<UdpConntrackEntry> wanted) {
        Set<UdpConntrackEntry> served =
                wanted.stream().map(UdpConntrackEntry::toAny).collect(Collectors.toSet());
        return tracked.stream()
                .map(flow -> served.contains(flow.toAny())
                        ? flow
                        : new UdpConntrackEntry("", flow.port, flow.backend, flow.backendPort))
                .filter(flow -> served.contains(flow.toAny()) && !wanted.contains(flow))
                .toList();
    }

    /** All flows to the same address and port. */
    private UdpConntrackEntry toAny() {
        return new UdpConntrackEntry(address, port, "", 0);
    }
}
