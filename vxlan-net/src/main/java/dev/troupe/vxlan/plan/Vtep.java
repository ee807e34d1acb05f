package dev.troupe.vxlan.plan;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.IpRanges;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

/**
 * This node's VXLAN tunnel end point (RFC 7348), and the desired state of its device.
 *
 * @param device the name of the network device
 * @param vni the number of the virtual network, below 2^24; the same on all nodes
 * @param udpPort on which all nodes receive
 * @param underlay the device that leads to other nodes
 * @param underlayAddress this node's address there, of either family
 * @param mac the device's own address, see {@link #macOf}
 * @param mtuBytes the largest packet inside of the tunnel
 * @param subnets the subnets of this node's pods; the device has an address in each, see {@link #addressIn}
 * @param forwarder what encapsulates frames
 */
public record Vtep(
        String device,
        int vni,
        int udpPort,
        String underlay,
        String underlayAddress,
        String mac,
        int mtuBytes,
        IpRanges subnets,
        Forwarder forwarder) {
    private static final int VNI_LIMIT = 1 << 24;
    private static final int PORT_LIMIT = 1 << 16;

    public Vtep {
        requireNumbers(vni, udpPort);
    }

    /** @throws IllegalArgumentException if the VNI or the UDP port is out of range */
    public static void requireNumbers(int vni, int udpPort) {
        if (vni < 1 || vni >= VNI_LIMIT) {
            throw new IllegalArgumentException("not a VNI: " + vni);
        }
        if (udpPort < 1 || udpPort >= PORT_LIMIT) {
            throw new IllegalArgumentException("not a port: " + udpPort);
        }
    }

    /** What encapsulates frames in datagrams and decapsulates them. */
    public enum Forwarder {
        /** The kernel; the device is one of its VXLAN devices. */
        KERNEL,
        /** This process; the device is a TAP device. */
        USER
    }

    /** A VTEP of one family for which the kernel forwards. */
    public Vtep(
            String device,
            int vni,
            int udpPort,
            String underlay,
            String underlayAddress,
            String mac,
            int mtuBytes,
            IpNetwork subnet) {
        this(
                device,
                vni,
                udpPort,
                underlay,
                underlayAddress,
                mac,
                mtuBytes,
                new IpRanges(List.of(subnet)),
                Forwarder.KERNEL);
    }

    /** Returns the same end point with another forwarder. */
    public Vtep by(Forwarder other) {
        return new Vtep(device, vni, udpPort, underlay, underlayAddress, mac, mtuBytes, subnets, other);
    }

    /** Returns the same end point with other subnets. */
    public Vtep with(IpRanges others) {
        return new Vtep(device, vni, udpPort, underlay, underlayAddress, mac, mtuBytes, others, forwarder);
    }

    /** Returns the same end point with another MTU. */
    public Vtep withMtu(int bytes) {
        return new Vtep(device, vni, udpPort, underlay, underlayAddress, mac, bytes, subnets, forwarder);
    }

    /** The subnet of the primary family. */
    public IpNetwork subnet() {
        return subnets.primary();
    }

    /** The family of the datagrams between nodes. */
    public IpFamily underlayFamily() {
        return IpFamily.of(IpAddress.parse(underlayAddress));
    }

    /**
     * The address of a node's VTEP in a subnet of its pods: the lowest one in IPv4. In IPv6 that one is the anycast address
     * of routers, for which neighbour discovery is slow and TCP refused, so the VTEP shares the next one with the bridge.
     */
    public static IpAddress addressIn(IpNetwork subnet) {
        return subnet.address(subnet.base().isV4() ? 0 : 1);
    }

    /**
     * A hardware address derived from the node's own address, so that a device that is created again keeps it: locally
     * administered, and different for each node.
     *
     * @throws IllegalArgumentException if it is no address
     */
    public static String macOf(String address) {
        IpAddress own = IpAddress.parse(address);
        byte[] bytes = own.toInetAddress().getAddress();
        HexFormat hex = HexFormat.ofDelimiter(":");
        if (own.isV4()) {
            return "02:74:" + hex.formatHex(bytes);
        }
        // 40 bits of a hash, because any part of the address alone may be the same on two nodes.
        long hash = UUID.nameUUIDFromBytes(bytes).getLeastSignificantBits();
        return "06:"
                + hex.formatHex(ByteBuffer.allocate(Long.BYTES).putLong(hash).array(), 3, Long.BYTES);
    }
}
