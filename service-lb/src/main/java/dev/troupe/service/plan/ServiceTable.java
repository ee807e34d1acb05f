package dev.troupe.service.plan;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.WorkLimit;
import dev.troupe.service.plan.ServicePort.Backend;
import dev.troupe.service.plan.ServicePort.Outside;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The content of a node's table of one family for one Service, or for several. Maps find the backend of a packet, so the cost does
 * not depend on the number of Services: the first map has the number of backends, and a chain for that number, which
 * all Services share, selects one of them from the second map. So a change of a Service only changes elements. Only
 * rare features have their own chains: session affinity, restricted clients, and a local policy for outside traffic.
 *
 * @param addresses elements {@code address . protocol . port} with their target chain
 * @param claims by the keys of {@code addresses}
 * @param backends elements {@code address . protocol . port . number} with {@code address . port} of a backend
 * @param nodePorts elements {@code protocol . port} with their target chain
 * @param nodeBackends elements {@code protocol . port . number} with {@code address . port} of a backend
 * @param balancers addresses of load balancers: the node that has one answers nothing else there
 * @param chains rules by the names of a Service's own chains
 * @param stays timeouts in seconds by the names of the sets that list the clients of a backend
 * @param choices the shared chains in use
 * @param udp the UDP flows, whose end the kernel does not notice
 */
public record ServiceTable(
        SortedMap<String, String> addresses,
        SortedMap<String, PortClaim> claims,
        SortedMap<String, String> backends,
        SortedMap<String, String> nodePorts,
        SortedMap<String, String> nodeBackends,
        SortedSet<String> balancers,
        SortedMap<String, List<String>> chains,
        SortedMap<String, Integer> stays,
        SortedSet<BackendSelectionChain> choices,
        SortedSet<UdpConntrackEntry> udp) {
    /** No Services. */
    public static final ServiceTable EMPTY = new ServiceTable();

    static final String ADDRESSES = "service_addresses";
    static final String BACKENDS = "service_backends";
    static final String NODE_PORTS = "service_node_ports";
    static final String NODE_BACKENDS = "service_node_backends";
    static final String BALANCERS = "service_balancers";
    static final List<String> PROTOCOLS = List.of("sctp", "tcp", "udp");
    static final String POD_NETWORKS = "pod_networks";
    static final String OWN_PODS = "own_pods";

    /** The bit of a packet's mark that means: the reply must return through this node. */
    static final String MARK = "0x4000";

    private static final String GOTO = "goto ";
    private static final String MARKING = "meta mark set meta mark or " + MARK;
    private static final int ID_BYTES = 10;
    /** With session affinity, a backend has a set, a chain and three rules. */
    private static final int ENTRIES_PER_STICKY_BACKEND = 10;

    private ServiceTable() {
        this(
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeSet<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeSet<>(),
                new TreeSet<>());
    }

    /** The content for these ports. A port without backends is left out: its packets are rejected. */
    public static ServiceTable of(Collection<ServicePort> ports) {
        return of(ports, Map.of());
    }

    /** @param machines the addresses of the other nodes, by their names */
    public static ServiceTable of(Collection<ServicePort> ports, Map<String, IpAddress> machines) {
        return of(ports, machines, "");
    }

    /** @param created the Service's {@code creationTimestamp} */
    public static ServiceTable of(Collection<ServicePort> ports, Map<String, IpAddress> machines, String created) {
        ServiceTable table = new ServiceTable();
        ports.forEach(port -> table.add(port, machines));
        ports.forEach(port -> table.claim(port, created));
        return table;
    }

    /** The content for several Services; of two that want the same address or node port, the first gets it. */
    public static ServiceTable merged(Collection<ServiceTable> tables) {
        ServiceTable all = new ServiceTable();
        for (ServiceTable table : tables) {
            table.addresses.forEach(all.addresses::putIfAbsent);
            table.claims.forEach(all.claims::putIfAbsent);
            table.backends.forEach(all.backends::putIfAbsent);
            table.nodePorts.forEach(all.nodePorts::putIfAbsent);
            table.nodeBackends.forEach(all.nodeBackends::putIfAbsent);
            all.balancers.addAll(table.balancers);
            all.chains.putAll(table.chains);
            all.stays.putAll(table.stays);
            all.choices.addAll(table.choices);
            all.udp.addAll(table.udp);
        }
        return all;
    }

    /** Without the elements for addresses that another Service has. */
    ServiceTable without(Predicate<String> taken) {
        ServiceTable rest = merged(List.of(this));
        rest.addresses.keySet().removeIf(taken);
        rest.claims.keySet().removeIf(taken);
        rest.backends.keySet().removeIf(key -> taken.test(key.substring(0, key.lastIndexOf(" . "))));
        return rest;
    }

    private void claim(ServicePort port, String created) {
        port.outside().addresses().forEach(address -> claim(port, address, PortClaim.Kind.EXTERNAL_IP, created));
        port.outside().balancers().forEach(address -> claim(port, address, PortClaim.Kind.ASSIGNED, created));
        claim(port, port.clusterIp(), PortClaim.Kind.ASSIGNED, created);
    }

    private void claim(ServicePort port, IpAddress address, PortClaim.Kind defaultKind, String created) {
        String key = key(address, port);
        if (addresses.containsKey(key)) {
            PortClaim.Kind kind = port.isOfIngresses() ? PortClaim.Kind.OF_INGRESSES : defaultKind;
            claims.put(key, new PortClaim(kind, created, port.service()));
        }
    }

    private void add(ServicePort port, Map<String, IpAddress> machines) {
        // The node that has such an address must not answer there itself.
        port.outside().balancers().forEach(address -> balancers.add(address.toString()));
        if (port.backends().isEmpty()) {
            return;
        }
        String id = id(port.service() + "/" + port.protocol() + "/" + port.port());
        List<Backend> inside = port.backends(port.internalLocal());
        if (!inside.isEmpty()) {
            addresses.put(key(port.clusterIp(), port), GOTO + choose("s_", port, id, port.clusterIp(), false, inside));
            remember(port, port.clusterIp(), port.port(), inside);
        }
        if (port.outside().nodePort() != 0) {
            nodePorts.put(port.protocol() + " . " + port.outside().nodePort(), GOTO + atNodePort(port, id, machines));
        }
        addAddresses(port, port.outside(), id);
    }

    /** The chain for packets to the node port. */
    private String atNodePort(ServicePort port, String id, Map<String, IpAddress> machines) {
        Outside outside = port.outside();
        List<Backend> backends = port.backends(outside.local());
        remember(port, null, outside.nodePort(), backends);
        String chain = "";
        if (!backends.isEmpty() && port.affinitySeconds() > 0) {
            chain = sticky("n_" + id, port, id, !outside.local(), backends);
        } else if (!backends.isEmpty()) {
            list(nodeBackends, port.protocol() + " . " + outside.nodePort(), backends);
            chain = choice(true, !outside.local(), backends.size());
        }
        if (!outside.local()) {
            return chain;
        }
        List<Backend> ofNode = port.backendsBehindNodePorts(machines);
        remember(port, null, outside.nodePort(), ofNode);
        remember(port, null, outside.nodePort(), port.backends(false));
        return locally(
                port,
                "y_" + id,
                among("h_", port, id, ofNode),
                OWN_PODS,
                among("c_", port, id, port.backends(false)),
                chain);
    }

    /**
     * The chain for a local policy. It concerns only clients outside: the node and its pods reach the backends of all nodes.
     *
     * @param pods the set of the addresses that count as pods
     * @param forOthers empty if this node has no backend
     */
    private String locally(
            ServicePort port, String name, String forNode, String pods, String forPods, String forOthers) {
        chains.put(
                name,
                List.of(
                        "fib saddr type local " + MARKING + " goto " + forNode,
                        source(port) + " @" + pods + " goto " + forPods,
                        forOthers.isEmpty() ? "drop" : GOTO + forOthers));
        return name;
    }

    /** A Service's own chain that selects one of these backends. */
    private String among(String prefix, ServicePort port, String id, List<Backend> backends) {
        if (port.affinitySeconds() > 0) {
            return sticky(prefix + id, port, id, false, backends);
        }
        chains.put(prefix + id, List.of(anyOf(port, backends)));
        return prefix + id;
    }

    private void addAddresses(ServicePort port, Outside outside, String id) {
        for (IpAddress address : outside.addresses()) {
            addresses.putIfAbsent(key(address, port), GOTO + fromOutside(port, id, address));
        }
        for (IpAddress address : outside.balancers()) {
            String chain = fromOutside(port, id, address);
            if (!outside.sources().isEmpty()) {
                WorkLimit.spend(outside.sources().size());
                List<String> allowed = new ArrayList<>();
                for (IpNetwork source : outside.sources()) {
                    if (IpFamily.of(source) == port.family()) {
                        allowed.add(source(port) + " " + source + " goto " + chain);
                    }
                }
                allowed.add("drop");
                chain = "l_" + id;
                chains.put(chain, allowed);
            }
            addresses.put(key(address, port), GOTO + chain);
        }
    }

    /** The chain for packets to an address that is not the cluster IP. */
    private String fromOutside(ServicePort port, String id, IpAddress address) {
        List<Backend> all = port.backends(false);
        remember(port, address, port.port(), all);
        if (!port.outside().local()) {
            return choose("m_", port, id, address, true, all);
        }
        List<Backend> here = port.backends(true);
        remember(port, address, port.port(), here);
        String anywhere = among("c_", port, id, all);
        String forOthers = here.isEmpty() ? "" : choose("o_", port, id, address, false, here);
        return locally(port, "x_" + id, anywhere, POD_NETWORKS, anywhere, forOthers);
    }

    /**
     * The chain that selects one of these backends for packets to an address.
     *
     * @param prefix of the chain's name, if it is the Service's own
     */
    private String choose(
            String prefix, ServicePort port, String id, IpAddress address, boolean marked, List<Backend> backends) {
        if (port.affinitySeconds() > 0) {
            return sticky(prefix + id, port, id, marked, backends);
        }
        list(this.backends, key(address, port), backends);
        return choice(false, marked, backends.size());
    }

    private String choice(boolean atNodePort, boolean marked, int count) {
        BackendSelectionChain choice = new BackendSelectionChain(atNodePort, marked, count);
        choices.add(choice);
        if (marked) {
            choices.add(choice.unmarked());
        }
        return choice.name();
    }

    private static void list(Map<String, String> into, String key, List<Backend> backends) {
        WorkLimit.keep(backends.size());
        for (int i = 0; i < backends.size(); i++) {
            into.put(
                    key + " . " + i,
                    backends.get(i).address() + " . " + backends.get(i).port());
        }
    }

    private static String key(IpAddress address, ServicePort port) {
        return address + " . " + port.protocol() + " . " + port.port();
    }

    /** @param address null for any of the node's */
    private void remember(ServicePort port, @Nullable IpAddress address, int at, List<Backend> backends) {
        if (port.protocol().equals("udp")) {
            String text = address == null ? "" : address.toString();
            backends.forEach(backend ->
                    udp.add(new UdpConntrackEntry(text, at, backend.address().toString(), backend.port())));
        }
    }

    private static String source(ServicePort port) {
        return NftFamily.of(port.family()).ip() + " saddr";
    }

    private static String translate(ServicePort port) {
        return NftFamily.of(port.family()).fill("meta l4proto %s dnat $ip to ", port.protocol());
    }

    private static String anyOf(ServicePort port, List<Backend> backends) {
        WorkLimit.keep(backends.size());
        List<String> choices = new ArrayList<>();
        for (Backend backend : backends) {
            choices.add(choices.size() + " : " + backend.address() + " . " + backend.port());
        }
        return translate(port) + "numgen random mod " + backends.size() + " map { " + String.join(", ", choices) + " }";
    }

    /** A Service's own chain with session affinity. */
    private String sticky(String name, ServicePort port, String id, boolean marked, List<Backend> backends) {
        WorkLimit.keep((long) ENTRIES_PER_STICKY_BACKEND * backends.size());
        List<String> rules = new ArrayList<>();
        List<String> first = new ArrayList<>();
        if (marked) {
            rules.add(MARKING);
        }
        for (Backend backend : backends) {
            String own = id + "_" + id(backend.address() + ":" + backend.port());
            // The timeout of a set cannot be changed, so another timeout needs another set.
            String clients = "a_" + own + "_" + port.affinitySeconds();
            stays.put(clients, port.affinitySeconds());
            chains.put(
                    "e_" + own,
                    List.of(
                            "update @" + clients + " { " + source(port) + " }",
                            translate(port) + NftFamily.target(backend.address(), backend.port())));
            rules.add(source(port) + " @" + clients + " goto e_" + own);
            first.add(first.size() + " : goto e_" + own);
        }
        rules.add("numgen random mod " + backends.size() + " vmap { " + String.join(", ", first) + " }");
        chains.put(name, rules);
        return name;
    }

    /** The names of chains must be short; a collision would mix up two Services. */
    private static String id(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, ID_BYTES);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
