package dev.troupe.vxlan.adapter;

import dev.troupe.api.Failures;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.IpRanges;
import dev.troupe.vxlan.plan.NetworkRanges;
import dev.troupe.vxlan.plan.PodNetwork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The network between this machine and other nodes: the underlay of the pod network. */
public final class MachineNetwork {
    private static final int LARGEST_PREFIX = 8;
    private static final int LARGEST_PREFIX_V6 = 48;

    private MachineNetwork() {}

    /**
     * Returns the address ranges of the cluster of this machine.
     *
     * @param pods the ranges of all pods, as {@link IpRanges#parse} reads them
     * @param services the ranges of cluster IPs
     * @param address the address of this machine for other nodes. Its network is left out if no device has this address
     * @throws IllegalArgumentException if one is no range
     */
    public static NetworkRanges ranges(String pods, String services, String address) {
        return new NetworkRanges(IpRanges.parse(pods), IpRanges.parse(services), subnet(address));
    }

    private static Optional<IpNetwork> subnet(String address) {
        return device(address)
                .flatMap(device -> device.getInterfaceAddresses().stream()
                        .filter(own -> IpAddress.of(own.getAddress()).equals(IpAddress.parse(address)))
                        .map(InterfaceAddress::getNetworkPrefixLength)
                        .map(prefix -> around(address, prefix))
                        .findFirst());
    }

    /** If a device has a prefix for all addresses, only a small network around its address counts. */
    private static IpNetwork around(String address, int prefix) {
        IpAddress own = IpAddress.parse(address);
        int bits = Math.max(prefix, own.isV4() ? LARGEST_PREFIX : LARGEST_PREFIX_V6);
        return new IpNetwork(own.masked(bits), bits);
    }

    /**
     * Refuses a machine whose MTU is too small for pods.
     *
     * @throws IllegalArgumentException with the required MTU
     */
    public static void requireMtu(String address) {
        requireMtu(address, IpFamily.V4);
    }

    /**
     * Refuses a machine that cannot have these ranges: they overlap, it lacks a family, or its MTU is too small for one.
     *
     * @throws IllegalArgumentException with the cause
     */
    public static void require(String pods, String services, String address) {
        NetworkRanges ranges = ranges(pods, services, address);
        ranges.check();
        for (IpFamily family : ranges.pods().families()) {
            try {
                new HostFamilies().require(family);
            } catch (IOException e) {
                throw new IllegalArgumentException(Failures.text(e), e);
            }
            requireMtu(address, family);
        }
        for (IpNetwork link : networksOfNode(address)) {
            new NetworkRanges(ranges.pods(), ranges.services(), Optional.of(link)).check();
        }
    }

    /** Returns the networks that no range may overlap: that of this address, and those of the other family on its device. */
    public static List<IpNetwork> networksOfNode(String address) {
        IpFamily family = IpFamily.of(IpAddress.parse(address));
        Stream<IpNetwork> ofOtherFamily = linksOfDevice(address).stream().filter(link -> IpFamily.of(link) != family);
        return Stream.concat(subnet(address).stream(), ofOtherFamily).toList();
    }

    /** Returns the networks of all addresses of the device that has this one. */
    public static List<IpNetwork> linksOfDevice(String address) {
        return device(address).stream()
                .flatMap(device -> device.getInterfaceAddresses().stream())
                .filter(own -> own.getNetworkPrefixLength()
                        < IpAddress.of(own.getAddress()).bits())
                .map(own -> around(IpAddress.of(own.getAddress()).toString(), own.getNetworkPrefixLength()))
                .toList();
    }

    private static void requireMtu(String address, IpFamily family) {
        device(address).ifPresent(device -> {
            try {
                PodNetwork.mtuOver(device.getName(), device.getMTU(), IpFamily.of(IpAddress.parse(address)), family);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static Optional<NetworkInterface> device(String address) {
        try {
            return Optional.ofNullable(NetworkInterface.getByInetAddress(InetAddress.ofLiteral(address)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read this machine's network devices", e);
        }
    }
}
