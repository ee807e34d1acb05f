package dev.troupe.vxlan.plan;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpNetwork;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides what a VTEP in user space does with each frame. Members are the peers of the forwarding table, and no others:
 *
 * <ul>
 *   <li>An outgoing frame is sent to the one member that has its destination. Nothing is flooded: ARP requests of the
 *       node for members' addresses are answered here.
 *   <li>An incoming frame is for this node or dropped. Its result type cannot forward it, so frames never multiply.
 * </ul>
 *
 * Immutable; a decision allocates nothing, except for the rare ARP reply.
 */
public final class FrameForwarding {
    private final int vni;
    private final long ownMac;
    /** Hardware addresses of members, ascending, and the underlay address of each at the same index. */
    private final long[] macs;

    private final Send[] ways;
    private final Map<InetAddress, Long> macOfMember;
    private final List<Owner> owners;

    /** What to do with a frame from this node. */
    public sealed interface Outgoing permits Send, Answer, Drop {}

    /** What to do with a datagram from another node. */
    public sealed interface Incoming permits Deliver, Drop {}

    /** Send it to that member, after a {@link VxlanHeader}. */
    public record Send(InetSocketAddress to) implements Outgoing {}

    /** Send this frame back to this node; the buffer is direct. */
    public record Answer(ByteBuffer frame) implements Outgoing {}

    /** Deliver it to this node, without its {@link VxlanHeader}. */
    public enum Deliver implements Incoming {
        TO_THIS_NODE
    }

    /** Drop it, with the reason. */
    public enum Drop implements Outgoing, Incoming {
        NOT_A_MEMBER("the sender is not a node of this cluster"),
        TOO_SHORT("it is too short"),
        NO_VNI("it has no VNI"),
        FOREIGN_VNI("it belongs to another virtual network"),
        FOREIGN_MAC("the frame's source is not the sender's device"),
        TAGGED("the frame has a VLAN tag"),
        GROUP("the frame is for several devices"),
        NOT_FOR_US("the frame is for another device"),
        NOWHERE("no node has the frame's destination");

        private final String reason;

        Drop(String reason) {
            this.reason = reason;
        }

        /** A text for humans. */
        public String reason() {
            return reason;
        }
    }

    private record Owner(IpNetwork subnet, long mac) {}

    private record Way(long mac, Send send) {}

    private FrameForwarding(Vtep own, List<Way> waysByMac, Map<InetAddress, Long> macOfMember, List<Owner> owners) {
        this.vni = own.vni();
        this.ownMac = Ethernet.parse(own.mac());
        this.macs = waysByMac.stream().mapToLong(Way::mac).toArray();
        this.ways = waysByMac.stream().map(Way::send).toArray(Send[]::new);
        this.macOfMember = macOfMember;
        this.owners = owners;
    }

    /** The rules for this forwarding table. */
    public static FrameForwarding of(Vtep own, ForwardingTable table) {
        List<Way> ways = new ArrayList<>();
        Map<InetAddress, Long> members = new HashMap<>();
        for (ForwardingTable.Entry entry : table.entries()) {
            long mac = Ethernet.parse(entry.mac());
            InetAddress member = InetAddress.ofLiteral(entry.destination());
            ways.add(new Way(mac, new Send(new InetSocketAddress(member, own.udpPort()))));
            members.put(member, mac);
        }
        ways.sort(Comparator.comparingLong(Way::mac));
        Map<String, Long> macOfGateway = new HashMap<>();
        table.neighbours().forEach(near -> macOfGateway.put(near.address(), Ethernet.parse(near.mac())));
        List<Owner> owners = new ArrayList<>();
        for (ForwardingTable.Route route : table.routes()) {
            Long mac = macOfGateway.get(route.gateway());
            if (mac != null) {
                owners.add(new Owner(IpNetwork.parse(route.subnet()), mac));
            }
        }
        return new FrameForwarding(own, ways, Map.copyOf(members), List.copyOf(owners));
    }

    /**
     * Decides on a frame that this node sends into the overlay.
     *
     * @param frame big-endian
     * @param at where it begins
     * @param length in bytes
     */
    public Outgoing outgoing(ByteBuffer frame, int at, int length) {
        if (length < Ethernet.HEADER_BYTES) {
            return Drop.TOO_SHORT;
        }
        if (Ethernet.source(frame, at) != ownMac) {
            // The device is bridged with another one: frames from the overlay must not return to it.
            return Drop.FOREIGN_MAC;
        }
        int type = Ethernet.type(frame, at);
        if (Ethernet.isTagged(type)) {
            return Drop.TAGGED;
        }
        long destination = Ethernet.destination(frame, at);
        if (!Ethernet.isGroup(destination)) {
            int index = Arrays.binarySearch(macs, destination);
            return index < 0 ? Drop.NOWHERE : ways[index];
        }
        return type == Ethernet.TYPE_ARP ? answer(frame, at, length) : Drop.GROUP;
    }

    private Outgoing answer(ByteBuffer frame, int at, int length) {
        Optional<ArpRequest> request = ArpRequest.read(frame, at, length);
        if (request.isEmpty()) {
            return Drop.GROUP;
        }
        for (Owner owner : owners) {
            if (owner.subnet().contains(IpAddress.v4(request.get().wanted()))) {
                return new Answer(request.get().answer(owner.mac()));
            }
        }
        return Drop.NOWHERE;
    }

    /**
     * Decides on a received datagram.
     *
     * @param sender the source address in its IP header
     * @param datagram big-endian
     * @param at where it begins
     * @param length in bytes
     */
    public Incoming incoming(InetAddress sender, ByteBuffer datagram, int at, int length) {
        Long mac = macOfMember.get(sender);
        if (mac == null) {
            return Drop.NOT_A_MEMBER;
        }
        if (length < VxlanHeader.BYTES + Ethernet.HEADER_BYTES) {
            return Drop.TOO_SHORT;
        }
        int number = VxlanHeader.vniOf(datagram.getLong(at));
        if (number != vni) {
            return number == VxlanHeader.NONE ? Drop.NO_VNI : Drop.FOREIGN_VNI;
        }
        int frame = at + VxlanHeader.BYTES;
        if (Ethernet.source(datagram, frame) != mac) {
            return Drop.FOREIGN_MAC;
        }
        int type = Ethernet.type(datagram, frame);
        if (Ethernet.isTagged(type)) {
            return Drop.TAGGED;
        }
        long destination = Ethernet.destination(datagram, frame);
        if (Ethernet.isGroup(destination)) {
            return type == Ethernet.TYPE_ARP ? Deliver.TO_THIS_NODE : Drop.GROUP;
        }
        return destination == ownMac ? Deliver.TO_THIS_NODE : Drop.NOT_FOR_US;
    }
}
