package dev.troupe.service.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.Json;
import dev.troupe.api.OldAnnotations;
import dev.troupe.api.WorkLimit;
import dev.troupe.protocol.network.PeerMachine;
import dev.troupe.protocol.network.ReachableEndpoints;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One port of a Service in one address family, as a node forwards it.
 *
 * @param service {@code namespace/name}
 * @param protocol tcp, udp or sctp
 * @param clusterIp the Service's address in that family
 * @param port at that address
 * @param internalLocal whether clients in the cluster only reach backends on their own node
 * @param outside how clients reach it from outside the cluster
 * @param affinitySeconds how long a client keeps its backend, 0 for no affinity
 * @param backends in order, without duplicates
 */
public record ServicePort(
        String service,
        String protocol,
        IpAddress clusterIp,
        int port,
        boolean internalLocal,
        Outside outside,
        int affinitySeconds,
        List<Backend> backends) {

    private static final int HIGHEST_PORT = 65_535;
    /** Each endpoint is parsed and sorted once for each port. */
    private static final int STEPS_PER_BACKEND = 200;

    /**
     * @param address of a pod
     * @param port at that address
     * @param local whether it is on this node
     * @param ready false if it only serves while it terminates
     * @param preferred whether this node is to use it and not the others, for example because of its hints
     * @param node the name of its node; empty if the endpoint has none
     */
    public record Backend(IpAddress address, int port, boolean local, boolean ready, boolean preferred, String node)
            implements Comparable<Backend> {
        /** A ready one. */
        public Backend(IpAddress address, int port, boolean local) {
            this(address, port, local, true, false, "");
        }

        public Backend {
            requirePort(port);
        }

        @Override
        public int compareTo(Backend other) {
            int byAddress = address.compareTo(other.address);
            return byAddress == 0 ? Integer.compare(port, other.port) : byAddress;
        }
    }

    /**
     * @param nodePort of every node, 0 for none
     * @param local whether clients only reach backends on the node that they contact, and keep their address
     * @param addresses that others route to nodes ({@code externalIPs})
     * @param balancers addresses of load balancers, for which nodes answer
     * @param sources the networks that may use the load balancers' addresses; empty for all
     */
    public record Outside(
            int nodePort,
            boolean local,
            List<IpAddress> addresses,
            List<IpAddress> balancers,
            List<IpNetwork> sources) {
        public Outside {
            if (nodePort != 0) {
                requirePort(nodePort);
            }
            addresses = List.copyOf(addresses);
            balancers = List.copyOf(balancers);
            sources = List.copyOf(sources);
        }
    }

    public ServicePort {
        requireProtocol(protocol);
        requirePort(port);
        backends = List.copyOf(backends);
        Stream.of(backends.stream().map(Backend::address).toList(), outside.addresses(), outside.balancers())
                .flatMap(List::stream)
                .forEach(address -> requireFamily(IpFamily.of(clusterIp), address));
    }

    public IpFamily family() {
        return IpFamily.of(clusterIp);
    }

    boolean isOfIngresses() {
        return service.equals(ServiceSpecs.INGRESS_SERVICE.namespace() + "/" + ServiceSpecs.INGRESS_SERVICE.name());
    }

    ServicePort withoutExternalIps(Predicate<IpAddress> withheld) {
        List<IpAddress> addresses =
                outside.addresses().stream().filter(withheld.negate()).toList();
        Outside rest =
                new Outside(outside.nodePort(), outside.local(), addresses, outside.balancers(), outside.sources());
        return new ServicePort(service, protocol, clusterIp, port, internalLocal, rest, affinitySeconds, backends);
    }

    /** This port with all connections led to the backend at one address, if that is ready. */
    public ServicePort preferring(IpAddress address) {
        List<Backend> marked = new ArrayList<>();
        for (Backend each : backends) {
            boolean isPreferred = each.address().equals(address);
            marked.add(new Backend(each.address(), each.port(), each.local(), each.ready(), isPreferred, each.node()));
        }
        return new ServicePort(service, protocol, clusterIp, port, internalLocal, outside, affinitySeconds, marked);
    }

    /** @throws IllegalArgumentException unless it is a protocol with ports, in lower case */
    public static void requireProtocol(String protocol) {
        if (!ServiceTable.PROTOCOLS.contains(protocol)) {
            throw new IllegalArgumentException("not a protocol with ports: " + protocol);
        }
    }

    /** @throws IllegalArgumentException unless it is a valid port number */
    public static void requirePort(int port) {
        if (port < 1 || port > HIGHEST_PORT) {
            throw new IllegalArgumentException("not a port: " + port);
        }
    }

    private static void requireFamily(IpFamily family, IpAddress address) {
        if (IpFamily.of(address) != family) {
            throw new IllegalArgumentException("not an " + family.apiName() + " address: " + address);
        }
    }

    /**
     * The ports of a Service that a node balances in one family; none if it has no cluster IP of that family.
     *
     * @throws IllegalArgumentException if no rule can express the Service
     * @param service the Service object
     * @param slices its EndpointSlices
     * @param place where the node is
     * @param unreachable machines whose endpoints are left out, unless a port has no others
     */
    public static List<ServicePort> of(
            IpFamily family,
            JsonNode service,
            Collection<? extends JsonNode> slices,
            NodeTopology place,
            Set<PeerMachine> unreachable) {
        if (!ServiceSpecs.isBalanced(service) || ServiceSpecs.clusterIp(service).isEmpty()) {
            return List.of();
        }
        List<ServicePort> ports = new ArrayList<>();
        List<? extends JsonNode> own = slices.stream()
                .filter(slice -> ServiceSpecs.isBalancedSlice(slice, family))
                .toList();
        clusterIp(family, service.path("spec")).ifPresent(clusterIp -> {
            for (JsonNode port : service.at("/spec/ports")) {
                List<Backend> backends =
                        ReachableEndpoints.choose(own, unreachable, some -> backends(family, port, some, place));
                ports.add(of(service, clusterIp, port, backends, place));
            }
        });
        return ports;
    }

    private static Optional<IpAddress> clusterIp(IpFamily family, JsonNode spec) {
        return Stream.concat(Stream.of(Json.text(spec, "clusterIP")), Json.texts(spec.path("clusterIPs")).stream())
                .map(IpAddress::parse)
                .filter(address -> IpFamily.of(address) == family)
                .findFirst();
    }

    private static Optional<IpAddress> read(IpFamily family, String text) {
        return IpAddress.read(text).filter(address -> IpFamily.of(address) == family);
    }

    private static ServicePort of(
            JsonNode service, IpAddress clusterIp, JsonNode port, List<Backend> backends, NodeTopology place) {
        IpFamily family = IpFamily.of(clusterIp);
        JsonNode spec = service.path("spec");
        boolean sticky = Json.text(spec, "sessionAffinity").equals("ClientIP");
        Stream<IpAddress> own = ServiceSpecs.onNodes(service).stream()
                .filter(entry -> ServiceSpecs.ports(entry).contains(ServiceSpecs.port(port)))
                .flatMap(entry -> IpAddress.read(Json.text(entry, "ip")).stream())
                .flatMap(place::destinations)
                .distinct();
        WorkLimit.keep(spec.path("externalIPs").size()
                + spec.path("loadBalancerSourceRanges").size());
        Outside outside = new Outside(
                ServiceSpecs.hasNodePorts(service) ? port.path("nodePort").asInt() : 0,
                Json.text(spec, "externalTrafficPolicy").equals("Local"),
                Json.texts(spec.path("externalIPs")).stream()
                        .flatMap(address -> read(family, address).stream())
                        .toList(),
                Stream.concat(ServiceSpecs.balancers(service).stream(), own)
                        .filter(address -> IpFamily.of(address) == family)
                        .toList(),
                sources(service));
        return new ServicePort(
                ServiceSpecs.name(service),
                Json.text(port, "protocol").toLowerCase(Locale.ROOT),
                clusterIp,
                port.path("port").asInt(),
                Json.text(spec, "internalTrafficPolicy").equals("Local"),
                outside,
                sticky
                        ? spec.at("/sessionAffinityConfig/clientIP/timeoutSeconds")
                                .asInt()
                        : 0,
                backends);
    }

    /** The networks that may use load balancers' addresses. As in Kubernetes, spaces and host bits are allowed. */
    private static List<IpNetwork> sources(JsonNode service) {
        List<String> ranges = Json.texts(service.at("/spec/loadBalancerSourceRanges"));
        if (ranges.isEmpty()) {
            // Older versions have stored annotations without a check; these must not take the Service away.
            return OldAnnotations.sourceRanges(service).stream()
                    .flatMap(source -> IpNetwork.around(source).stream())
                    .toList();
        }
        return ranges.stream()
                .map(source -> IpNetwork.around(source.strip())
                        .orElseThrow(() -> new IllegalArgumentException("not a network: " + source)))
                .toList();
    }

    /** The ready backends of a port, and those that still serve while they terminate. */
    private static List<Backend> backends(
            IpFamily family, JsonNode port, Collection<? extends JsonNode> slices, NodeTopology place) {
        Set<JsonNode> preferred = Set.copyOf(place.preferred(slices.stream()
                .filter(slice -> target(port, slice) != 0)
                .flatMap(slice -> slice.path("endpoints").valueStream())
                .filter(endpoint -> endpoint.at("/conditions/ready").asBoolean(true))
                .toList()));
        TreeSet<Backend> ready = new TreeSet<>();
        TreeSet<Backend> ending = new TreeSet<>();
        for (JsonNode slice : slices) {
            int target = target(port, slice);
            if (target == 0) {
                continue;
            }
            for (JsonNode endpoint : slice.path("endpoints")) {
                Optional<IpAddress> address =
                        read(family, endpoint.path("addresses").path(0).asText());
                WorkLimit.spend(STEPS_PER_BACKEND);
                if (address.isEmpty()) {
                    continue;
                }
                String node = Json.text(endpoint, "nodeName");
                boolean local = node.equals(place.node());
                JsonNode conditions = endpoint.path("conditions");
                if (conditions.path("ready").asBoolean(true)) {
                    boolean isPreferred = !preferred.isEmpty() && preferred.contains(endpoint);
                    ready.add(new Backend(address.get(), target, local, true, isPreferred, node));
                } else if (conditions.path("serving").asBoolean()
                        && conditions.path("terminating").asBoolean()) {
                    ending.add(new Backend(address.get(), target, local, false, false, node));
                }
            }
        }
        ready.addAll(ending); // one that is in both stays ready
        return List.copyOf(ready);
    }

    private static int target(JsonNode port, JsonNode slice) {
        WorkLimit.spend(slice.path("ports").size());
        for (JsonNode candidate : slice.path("ports")) {
            if (Json.text(candidate, "name").equals(Json.text(port, "name"))
                    && Json.text(candidate, "protocol").equals(Json.text(port, "protocol"))) {
                int number = candidate.path("port").asInt();
                return number > 0 && number <= HIGHEST_PORT ? number : 0;
            }
        }
        return 0;
    }

    /** How many ready pods of this node are behind the ports of a Service. */
    public static int localBackends(Collection<ServicePort> ports) {
        return (int) ports.stream()
                .flatMap(port -> port.backends(true).stream())
                .filter(Backend::ready)
                .map(Backend::address)
                .distinct()
                .count();
    }

    /**
     * The backends of all nodes, with the node port of its machine in the place of each that is elsewhere. A packet that
     * went to the pod itself would need the overlay's address as its source, and the pod would not see the node's.
     *
     * @param machines the addresses of the other nodes, by their names
     */
    List<Backend> backendsBehindNodePorts(Map<String, IpAddress> machines) {
        return backends(false).stream()
                .map(backend -> {
                    IpAddress machine = machines.get(backend.node());
                    return machine == null || IpFamily.of(machine) != family()
                            ? backend
                            : new Backend(machine, outside.nodePort(), false);
                })
                .toList();
    }

    /** The backends that a client may reach: the preferred ones, else the ready ones, else those that terminate. */
    List<Backend> backends(boolean localOnly) {
        List<Backend> allowed =
                localOnly ? backends.stream().filter(Backend::local).toList() : backends;
        List<Backend> ready = allowed.stream().filter(Backend::ready).toList();
        List<Backend> preferred = ready.stream().filter(Backend::preferred).toList();
        if (!localOnly && !preferred.isEmpty()) {
            return preferred;
        }
        return ready.isEmpty() ? allowed : ready;
    }
}
