package dev.troupe.vxlan.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The steps from the kernel's current state to the desired one, in this order. The last step for a peer is its route:
 * before that, nothing is sent to it.
 *
 * @param makesDevice whether the device is created again
 * @param desired the resulting table
 * @param links lines for {@code ip -batch}: the device, neighbours, and deleted routes
 * @param entries lines for {@code bridge -batch}
 * @param routes lines for {@code ip -batch}: added routes
 */
public record OverlayPlan(
        boolean makesDevice, ForwardingTable desired, List<String> links, List<String> entries, List<String> routes) {

    public OverlayPlan {
        links = List.copyOf(links);
        entries = List.copyOf(entries);
        routes = List.copyOf(routes);
    }

    /** Whether the kernel already has the desired state. */
    public boolean isEmpty() {
        return links.isEmpty() && entries.isEmpty() && routes.isEmpty();
    }

    /** The steps that turn {@code observed} into the desired device and table. */
    public static OverlayPlan diff(Vtep vtep, ForwardingTable desired, OverlayState observed) {
        List<String> links = new ArrayList<>();
        List<String> entries = new ArrayList<>();
        List<String> routes = new ArrayList<>();
        boolean kept = device(vtep, observed.device(), links);
        // Deleting a device also deletes its routes and entries.
        ForwardingTable existing = kept ? observed.table() : ForwardingTable.EMPTY;
        String into = " dev " + vtep.device();
        lines(
                without(existing.routes(), desired.routes()),
                route -> "route del " + route.subnet()
                        + (route.gateway().isEmpty() ? "" : " via " + route.gateway())
                        + into,
                links);
        // Entries that only differ are replaced below.
        lines(addresses(existing, desired), address -> "neigh del " + address + into, links);
        lines(
                without(existing.entries(), desired.entries()),
                entry -> "fdb del " + entry.mac() + into + " dst " + entry.destination() + " self",
                entries);
        lines(
                without(desired.neighbours(), existing.neighbours()),
                neighbour ->
                        "neigh replace " + neighbour.address() + " lladdr " + neighbour.mac() + into + " nud permanent",
                links);
        lines(
                without(desired.entries(), existing.entries()),
                entry -> "fdb replace " + entry.mac() + into + " dst " + entry.destination() + " self permanent",
                entries);
        lines(
                without(desired.routes(), existing.routes()),
                route -> "route replace " + route.subnet() + way(route, into),
                routes);
        return new OverlayPlan(!kept, desired, links, entries, routes);
    }

    private static String way(ForwardingTable.Route route, String into) {
        if (route.gateway().isEmpty()) {
            return into;
        }
        return " via " + route.gateway() + into + (isV6(route.gateway()) ? "" : " onlink");
    }

    private static Set<String> addresses(ForwardingTable existing, ForwardingTable desired) {
        return without(
                existing.neighbours().stream()
                        .map(ForwardingTable.Neighbour::address)
                        .collect(Collectors.toSet()),
                desired.neighbours().stream()
                        .map(ForwardingTable.Neighbour::address)
                        .collect(Collectors.toSet()));
    }

    /** Returns whether the existing device and its entries stay. */
    private static boolean device(Vtep vtep, Optional<DeviceState> observed, List<String> ip) {
        DeviceState desired = DeviceState.of(vtep);
        boolean fits = observed.filter(device -> device.tunnel().equals(desired.tunnel()))
                .isPresent();
        if (!fits) {
            if (observed.isPresent()) {
                ip.add("link del " + vtep.device());
            }
            make(vtep, ip);
            lines(desired.addresses(), address -> addition(address, vtep), ip);
            ip.add("link set " + vtep.device() + " up");
            return false;
        }
        DeviceState device = observed.orElseThrow();
        if (device.mtuBytes() != vtep.mtuBytes()) {
            ip.add("link set " + vtep.device() + " mtu " + vtep.mtuBytes());
        }
        // One by one: the routes of a family would go with its last address.
        lines(without(device.addresses(), desired.addresses()), old -> "addr del " + old + " dev " + vtep.device(), ip);
        lines(without(desired.addresses(), device.addresses()), address -> addition(address, vtep), ip);
        if (!device.up()) {
            ip.add("link set " + vtep.device() + " up");
        }
        return true;
    }

    private static String addition(String address, Vtep vtep) {
        return "addr add " + address + " dev " + vtep.device() + (isV6(address) ? " nodad noprefixroute" : "");
    }

    private static boolean isV6(String address) {
        return address.contains(":");
    }

    private static void make(Vtep vtep, List<String> ip) {
        String addressed = vtep.device() + " address " + vtep.mac() + " mtu " + vtep.mtuBytes();
        switch (vtep.forwarder()) {
            case KERNEL ->
                ip.add("link add " + addressed + " type vxlan id " + vtep.vni() + " local " + vtep.underlayAddress()
                        + " dev " + vtep.underlay() + " dstport " + vtep.udpPort() + " nolearning");
            case USER -> {
                // It survives the process: without routes over it, frames for pods would leave by the default route.
                ip.add("tuntap add dev " + vtep.device() + " mode tap");
                ip.add("link set " + addressed);
            }
        }
    }

    private static <T> Set<T> without(Set<T> some, Set<T> others) {
        return some.stream().filter(element -> !others.contains(element)).collect(Collectors.toUnmodifiableSet());
    }

    /** Sorted, so that the order is always the same. */
    private static <T> void lines(Collection<T> elements, Function<T, String> line, List<String> lines) {
        lines.addAll(new TreeSet<>(elements.stream().map(line).toList()));
    }
}
