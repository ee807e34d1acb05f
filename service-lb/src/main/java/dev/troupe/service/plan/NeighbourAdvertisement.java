package dev.troupe.service.plan;

import dev.troupe.api.IpAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The Ethernet frame by which a machine announces that an IPv6 address is its own (RFC 4861, section 7.2.6). */
public final class NeighbourAdvertisement {
    private static final int MAC_BYTES = 6;
    private static final byte[] ALL_NODES_MAC = {0x33, 0x33, 0, 0, 0, 1};
    private static final byte[] ALL_NODES =
            IpAddress.parse("ff02::1").toInetAddress().getAddress();
    private static final int HEADER_BYTES = 54;
    private static final short ETHERTYPE_IPV6 = (short) 0x86dd;
    private static final int VERSION_6 = 6 << 28;
    private static final byte ICMPV6 = 58;

    /** Receivers ignore an advertisement that a router has forwarded. */
    private static final byte HOP_LIMIT = (byte) 255;

    private static final short MESSAGE_BYTES = 32;
    private static final byte ADVERTISEMENT = (byte) 136;
    private static final int CHECKSUM_OFFSET = 2;
    private static final int OVERRIDE = 1 << 29;
    private static final byte TARGET_LINK_ADDRESS = 2;

    private NeighbourAdvertisement() {}

    /** An unsolicited advertisement to all nodes, which replaces the MAC address that they know. */
    public static byte[] frame(byte[] mac, IpAddress address) {
        if (mac.length != MAC_BYTES) {
            throw new IllegalArgumentException("not a MAC address of Ethernet: " + Arrays.toString(mac));
        }
        byte[] target = address.toInetAddress().getAddress();
        ByteBuffer message = ByteBuffer.allocate(MESSAGE_BYTES)
                .put(ADVERTISEMENT)
                .put((byte) 0)
                .putShort((short) 0)
                .putInt(OVERRIDE)
                .put(target)
                .put(TARGET_LINK_ADDRESS)
                .put((byte) 1) // the option's length, in units of 8 bytes
                .put(mac);
        message.putShort(CHECKSUM_OFFSET, checksum(target, ALL_NODES, message.array()));
        return ByteBuffer.allocate(HEADER_BYTES + MESSAGE_BYTES)
                .put(ALL_NODES_MAC)
                .put(mac)
                .putShort(ETHERTYPE_IPV6)
                .putInt(VERSION_6)
                .putShort(MESSAGE_BYTES)
                .put(ICMPV6)
                .put(HOP_LIMIT)
                .put(target)
                .put(ALL_NODES)
                .put(message.array())
                .array();
    }

    /** RFC 4443, section 2.3: the sum includes the addresses, the length and the protocol. */
    private static short checksum(byte[]... parts) {
        int sum = MESSAGE_BYTES + ICMPV6;
        for (byte[] part : parts) {
            for (ByteBuffer words = ByteBuffer.wrap(part); words.hasRemaining(); ) {
                sum += words.getChar();
            }
        }
        while (sum > Character.MAX_VALUE) {
            sum = (sum & Character.MAX_VALUE) + (sum >>> Short.SIZE);
        }
        return (short) ~sum;
    }
}
