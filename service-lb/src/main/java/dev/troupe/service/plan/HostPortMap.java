package dev.troupe.service.plan;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.protocol.network.HostPorts.Forwarding;
import dev.troupe.protocol.network.HostPorts.HostPort;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The targets of the node's ports: elements of the two maps of the table, in nft's notation.
 *
 * @param anywhere key {@code protocol . port}, value {@code address . port}
 * @param atAddress key {@code address . protocol . port}, value {@code address . port}
 */
public record HostPortMap(SortedMap<String, String> anywhere, SortedMap<String, String> atAddress) {
    public static final HostPortMap EMPTY = new HostPortMap(new TreeMap<>(), new TreeMap<>());

    /** Whether any of them is reachable at a loopback address of the node, if these are ports of IPv4. */
    public boolean answersOnLoopback() {
        return !anywhere.isEmpty() || atAddress.keySet().stream().anyMatch(key -> key.startsWith("127."));
    }

    /**
     * Of two that want the same port, the later one gets it: the containers of the other have ended, but its sandbox is
     * still being removed.
     *
     * @param forwardings in the order of their pods' starts
     */
    public static HostPortMap of(IpFamily family, Collection<Forwarding> forwardings) {
        SortedMap<String, String> anywhere = new TreeMap<>();
        SortedMap<String, String> atAddress = new TreeMap<>();
        for (Forwarding forwarding : forwardings) {
            Optional<IpAddress> pod = forwarding.address(family);
            if (pod.isEmpty()) {
                continue;
            }
            IpAddress any = family.everything().base();
            for (HostPort port : forwarding.ports()) {
                String target = pod.get() + " . " + port.podPort();
                String key = port.protocol() + " . " + port.hostPort();
                IpAddress at = port.hostAddress().isEmpty() ? any : IpAddress.parse(port.hostAddress());
                if (at.equals(any)) {
                    anywhere.put(key, target);
                } else if (IpFamily.of(at) == family) {
                    atAddress.put(at + " . " + key, target);
                }
            }
        }
        return new HostPortMap(anywhere, atAddress);
    }
}
