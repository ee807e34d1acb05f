package dev.troupe.service.loadbalancer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.AddressRange;
import dev.troupe.api.Failures;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.network.ClusterNetwork;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.service.plan.BalancerAnnotations;
import dev.troupe.service.plan.MachineAccess;
import dev.troupe.service.plan.ServiceSpecs;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Assigns an address of each of its families to a Service of the type LoadBalancer, and writes them into its status. It
 * keeps an address in its status as long as a pool has it, so a restarted controller changes nothing.
 */
public final class LoadBalancerIpController implements Reconciler<String> {
    /** Names the pool from which a Service wants an address. */
    public static final String POOL_ANNOTATION = "troupe.dev/address-pool";

    private static final String COMPONENT = "load-balancer";

    private final Controller.Context parts;
    private final ObjectWriter writer;
    private final AddressPools pools;
    private final NodeAddressPool nodes;
    private final BalancedServices endpoints = new BalancedServices();
    private final Map<String, StoredObject> poolObjects = new HashMap<>();
    private final Map<String, String> reserved = new HashMap<>();
    private final Map<String, StoredObject> services = new LinkedHashMap<>();
    private final Map<String, String> waiting = new HashMap<>();
    private final Map<String, List<String>> warned = new HashMap<>();

    /**
     * What MetalLB's annotations asked for when this controller started. Older versions ignored them, and clients know the
     * address that a Service has got since. So they move it only when they change.
     */
    private final Map<String, AddressRequest> inherited = new HashMap<>();

    private boolean complete;
    /** A Service has released an address or a port for which another may wait. */
    private boolean freed;

    /**
     * Runs once in a cluster.
     *
     * @param reserved the ranges of pods and Services, which it never assigns
     */
    public static Behavior<ReconcileLoop.Message> create(
            List<AddressRange> reserved, MachineAccess machines, Controller.Context parts) {
        return Behaviors.setup(
                actor -> ReconcileLoop.create(parts, new LoadBalancerIpController(reserved, machines, parts)));
    }

    private LoadBalancerIpController(List<AddressRange> reserved, MachineAccess machines, Controller.Context parts) {
        this.parts = parts;
        this.writer = new ObjectWriter(parts, "service-controller");
        this.pools = new AddressPools(reserved);
        this.nodes = new NodeAddressPool(machines);
    }

    @Override
    public List<FeedFilter> watched() {
        return List.of(
                FeedFilter.of(Resources.NODES),
                FeedFilter.of(Resources.SERVICE_CIDRS),
                ClusterNetwork.filter(),
                FeedFilter.of(Resources.IP_ADDRESS_POOLS),
                FeedFilter.of(Resources.INGRESS_CLASSES),
                FeedFilter.of(Resources.INGRESSES),
                FeedFilter.of(Resources.ENDPOINT_SLICES),
                FeedFilter.of(Resources.SERVICES));
    }

    @Override
    public void changed(Change change, Consumer<String> queue) {
        switch (change.object().key().resource()) {
            case Resources.IP_ADDRESS_POOLS -> poolChanged(change, queue);
            case Resources.NODES -> nodeChanged(change, queue);
            case Resources.INGRESSES, Resources.INGRESS_CLASSES -> {
                if (nodes.ingressChanged(change)) {
                    queueAll(queue);
                }
            }
            case Resources.ENDPOINT_SLICES -> {
                endpoints.changed(change);
                queue.accept(ServiceSpecs.owner(change.object().view()));
            }
            case Resources.SERVICE_CIDRS ->
                reserve(change, Json.texts(change.object().view().at("/spec/cidrs")), queue);
            case Resources.CONFIG_MAPS ->
                reserve(
                        change,
                        List.of(Json.text(change.object().view().path("data"), "pod-cidr")
                                .split(",", -1)),
                        queue);
            default -> serviceChanged(change, queue);
        }
    }

    @Override
    public void synced(Consumer<String> queue) {
        complete = true;
        // Of two Services that can no longer share their address, the one that was written last has caused it.
        services.entrySet().stream()
                .sorted(Comparator.comparingLong(service -> service.getValue().revision()))
                .forEach(service -> keepAddresses(service.getKey()));
        queueAll(queue);
    }

    private void poolChanged(Change change, Consumer<String> queue) {
        String name = change.object().key().name();
        if (change.type() == Change.Type.DELETED) {
            pools.remove(name);
            poolObjects.remove(name);
            reserved.remove(name);
        } else {
            pools.put(name, change.object().tree());
            poolObjects.put(name, change.object());
        }
        queueAll(queue);
    }

    /** A cluster can gain ranges for pods and Services while it runs. */
    private void reserve(Change change, List<String> networks, Consumer<String> queue) {
        List<AddressRange> ranges = networks.stream()
                .flatMap(text -> IpNetwork.around(text.strip()).stream())
                .map(AddressRange::of)
                .toList();
        pools.reserve(change.object().key().toString(), change.type() == Change.Type.DELETED ? List.of() : ranges);
        queueAll(queue);
    }

    private void nodeChanged(Change change, Consumer<String> queue) {
        Set<String> addresses = change.type() == Change.Type.DELETED
                ? Set.of()
                : ServiceSpecs.nodeAddresses(change.object().asNode()).stream()
                        .map(IpAddress::toString)
                        .collect(Collectors.toSet());
        String name = change.object().key().name();
        boolean otherState = nodes.nodeChanged(change);
        if (pools.node(name, addresses) || otherState) {
            queueAll(queue);
        }
    }

    /** Reports once which addresses of a pool cannot be assigned. */
    private void warn(String name, StoredObject pool) {
        String now = pools.reservedIn(name);
        if (!now.equals(reserved.getOrDefault(name, ""))) {
            reserved.put(name, now);
            if (!now.isEmpty()) {
                String note = "These addresses belong to pods, Services or nodes and are not assigned: " + now;
                parts.events().record(pool, "", "Warning", "AddressesReserved", note, COMPONENT);
            }
        }
    }

    private void queueAll(Consumer<String> queue) {
        if (!complete) {
            return;
        }
        poolObjects.forEach(this::warn);
        List.copyOf(services.keySet()).forEach(queue);
    }

    /** Before anything is assigned, so that no Service gets the address in another one's status. */
    private void keepAddresses(String name) {
        JsonNode service = Objects.requireNonNull(services.get(name)).view();
        pools.describe(name, Sharing.of(service));
        ServiceSpecs.balancers(service).forEach(address -> pools.keep(name, address));
        ServiceSpecs.onNodes(service).forEach(entry -> nodes.hold(name, ServiceSpecs.ports(entry)));
        inherited.put(name, AddressRequest.ofMetalLb(service));
    }

    private void serviceChanged(Change change, Consumer<String> queue) {
        ResourceKey key = change.object().key();
        String name = key.namespace() + "/" + key.name();
        boolean ours = change.type() != Change.Type.DELETED
                && ServiceSpecs.wantsPoolAddress(change.object().tree());
        if (ours) {
            services.put(name, change.object());
            if (complete) {
                queue.accept(name);
            }
        } else if (services.remove(name) != null) {
            waiting.remove(name);
            warned.remove(name);
            inherited.remove(name);
            nodes.hold(name, List.of());
            pools.describe(name, Sharing.NONE);
            Arrays.stream(IpFamily.values()).forEach(family -> pools.release(name, family));
            waiting.keySet().forEach(queue); // an address may be free now
        }
    }

    private IpAddress assign(String name, JsonNode service, IpFamily family) {
        String current = ServiceSpecs.balancers(service).stream()
                .filter(address -> IpFamily.of(address) == family)
                .findFirst()
                .map(IpAddress::toString)
                .orElse("");
        AddressRequest own = AddressRequest.own(service);
        boolean stays =
                inherited.containsKey(name) && pools.suits(name, current, own.address(service, family), own.pool());
        AddressRequest request = stays ? own : own.orElse(AddressRequest.ofMetalLb(service));
        return IpAddress.parse(pools.assign(name, family, current, request.address(service, family), request.pool()));
    }

    /** Reports once which annotations of a Service have no effect. */
    private void warnOfAnnotations(String name, StoredObject service, List<IpAddress> given) {
        JsonNode tree = service.view();
        AddressRequest annotated = AddressRequest.ofMetalLb(tree);
        List<String> notes = new ArrayList<>(BalancerAnnotations.ignored(tree));
        for (IpAddress address : given) {
            if (!pools.suits(
                    name, address.toString(), annotated.address(tree, IpFamily.of(address)), annotated.pool())) {
                notes.add("the Service has " + address
                        + ", although MetalLB's annotations ask for another address or pool;"
                        + " spec.loadBalancerIP or the annotation " + POOL_ANNOTATION + " moves it");
            }
        }
        if (!notes.equals(warned.put(name, notes))) {
            notes.forEach(note -> parts.events().record(service, "", "Warning", "AnnotationIgnored", note, COMPONENT));
        }
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(String name) {
        StoredObject service = services.get(name);
        if (service == null) {
            return ReconcileResult.nothing();
        }
        JsonNode tree = service.tree();
        List<IpAddress> current = ServiceSpecs.balancers(tree);
        List<IpAddress> given = new ArrayList<>();
        Set<String> problems = new LinkedHashSet<>();
        freed |= pools.describe(name, Sharing.of(tree));
        inherited.computeIfPresent(name, (_, before) -> before.equals(AddressRequest.ofMetalLb(tree)) ? before : null);
        AddressRequest request = AddressRequest.own(tree).orElse(AddressRequest.ofMetalLb(tree));
        List<IpAddress> ofNodes = nodeAddresses(name, tree, request);
        boolean staysOnNodes = nodes.serves(name) && !ofNodes.isEmpty();
        for (IpFamily family : staysOnNodes ? List.<IpFamily>of() : AddressRequest.families(tree)) {
            try {
                given.add(assign(name, tree, family));
            } catch (NoSuchElementException none) {
                problems.add(Failures.text(none));
            }
        }
        for (IpFamily family : IpFamily.values()) {
            if (given.stream().map(IpFamily::of).noneMatch(family::equals)) {
                freed |= pools.release(name, family);
            }
        }
        List<String> ports = List.of();
        if (given.isEmpty() && !ofNodes.isEmpty()) {
            problems.clear();
            ports = nodes.grant(tree, problems::add);
        }
        boolean onNodes = !ports.isEmpty();
        freed |= nodes.hold(name, ports);
        // A Service that waits itself is queued again, and its status may not be written yet.
        freed |= problems.isEmpty() && !given.containsAll(current);
        String why = String.join("; ", problems);
        if (why.isEmpty()) {
            waiting.remove(name);
        } else if (!why.equals(waiting.put(name, why))) {
            parts.events()
                    .record(service, "", "Warning", "AllocationFailed", "Failed to allocate IP: " + why, COMPONENT);
        }
        warnOfAnnotations(name, service, given);
        boolean unchanged =
                !onNodes && current.equals(given) && ServiceSpecs.onNodes(tree).isEmpty();
        return unchanged ? ReconcileResult.nothing() : write(service, onNodes ? ofNodes : given, ports);
    }

    /** Empty unless a pool offers the nodes' own addresses to the Service. */
    private List<IpAddress> nodeAddresses(String name, JsonNode service, AddressRequest request) {
        boolean local = ServiceSpecs.hasHealthPort(service);
        return !pools.offersNodes(request.pool(), nodes.serves(name))
                ? List.of()
                : nodes.addresses(
                        ip -> AddressRequest.families(service).contains(IpFamily.of(ip))
                                && List.of("", ip.toString()).contains(request.address(service, IpFamily.of(ip))),
                        (node, ip) -> !local || endpoints.hasEndpoint(name, node, ip));
    }

    @Override
    public void reconciled(String name, ReconcileResult result, Consumer<String> queue) {
        if (freed) {
            freed = false;
            waiting.keySet().forEach(queue);
        }
    }

    /** @param ports empty unless the addresses are the nodes' own */
    private CompletionStage<ReconcileResult> write(
            StoredObject service, List<IpAddress> addresses, List<String> ports) {
        ObjectNode patch = Json.object();
        ArrayNode ingress = patch.putObject("status").putObject("loadBalancer").putArray("ingress");
        JsonNode tree = service.tree();
        for (IpAddress address : addresses) {
            ObjectNode entry =
                    ingress.addObject().put("ip", address.toString()).put("ipMode", ports.isEmpty() ? "VIP" : "Proxy");
            for (JsonNode port : tree.at("/spec/ports")) {
                if (ports.contains(ServiceSpecs.port(port))) {
                    entry.withArray("ports").add(((ObjectNode) port).retain("port", "protocol"));
                }
            }
        }
        if (ingress.equals(tree.at("/status/loadBalancer/ingress"))) {
            return ReconcileResult.nothing();
        }
        return ReconcileResult.of(writer.status(service.key(), patch).whenComplete((written, failure) -> {
            if (failure == null && !addresses.isEmpty()) {
                String note = addresses.stream()
                        .map(IpAddress::toString)
                        .collect(Collectors.joining("\" \"", "Assigned IP [\"", "\"]"));
                parts.events().record(service, "", "Normal", "IPAllocated", note, COMPONENT);
            }
        }));
    }
}
