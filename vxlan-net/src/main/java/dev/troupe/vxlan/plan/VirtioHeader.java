package dev.troupe.vxlan.plan;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The header before each frame of a TAP device. It tells the kernel which work on the frame is still to do (virtio 1.2,
 * section 5.1.6, in the byte order of the machine).
 *
 * <p>It is needed because a sending kernel leaves work to the network card: it passes packets of up to 64 KiB, which
 * must be segmented, and checksums that cover only the pseudo-header, which must be completed. If the "card" is a veth
 * pair, nothing does this work, and the frame in a datagram arrives unchanged: this is the case between all nodes on
 * one machine. This header tells the receiving kernel what is still to do.
 */
public final class VirtioHeader {
    /** The header's length. */
    public static final int BYTES = 10;

    private static final int NEEDS_CHECKSUM = 1;
    private static final int GSO_TCPV4 = 1;
    private static final int GSO_TCPV6 = 4;

    private static final int GSO_TYPE = 1;
    private static final int HEADER_LENGTH = 2;
    private static final int GSO_SIZE = 4;
    private static final int CHECKSUM_START = 6;
    private static final int CHECKSUM_OFFSET = 8;

    private static final int IP_MIN_BYTES = 20;
    private static final int IP_TOTAL_LENGTH = 2;
    private static final int IP_FRAGMENT = 6;
    private static final int IP_PROTOCOL = 9;
    private static final int IP_ADDRESSES = 12;
    /** The offset of a fragment, and the flag for further fragments. */
    private static final int FRAGMENT_BITS = 0x3fff;

    private static final int IP6_VERSION = 6;
    private static final int IP6_BYTES = 40;
    private static final int IP6_PAYLOAD_LENGTH = 4;
    private static final int IP6_NEXT_HEADER = 6;
    private static final int IP6_ADDRESSES = 8;

    private static final int TCP = 6;
    private static final int TCP_MIN_BYTES = 20;
    private static final int TCP_CHECKSUM = 16;
    private static final int TCP_DATA_OFFSET = 12;
    private static final int UDP = 17;
    private static final int UDP_BYTES = 8;
    private static final int UDP_CHECKSUM = 6;

    private static final int WORD = 4;
    private static final int NIBBLE = 0xf;
    private static final int LOW = 0xffff;

    private VirtioHeader() {}

    /**
     * Writes the header for a received frame that is passed to the kernel. Frames that are malformed, not IP, or have extension headers are
     * left to the kernel.
     *
     * @param buffer big-endian
     * @param at where the header begins; the frame follows it
     * @param length of the frame, in bytes
     * @param mtuBytes the largest packet that the receiver accepts
     */
    public static void put(ByteBuffer buffer, int at, int length, int mtuBytes) {
        buffer.putLong(at, 0).putShort(at + CHECKSUM_OFFSET, (short) 0);
        int ip = at + BYTES + Ethernet.HEADER_BYTES;
        int packetBytes = length - Ethernet.HEADER_BYTES;
        if (packetBytes < IP_MIN_BYTES) {
            return;
        }
        int type = Ethernet.type(buffer, at + BYTES);
        int version = buffer.get(ip) >>> WORD;
        if (type == Ethernet.TYPE_IPV4 && version == WORD) {
            int headerBytes = (buffer.get(ip) & NIBBLE) * WORD;
            int totalBytes = unsigned(buffer, ip + IP_TOTAL_LENGTH);
            if (headerBytes >= IP_MIN_BYTES
                    && totalBytes <= packetBytes
                    && (unsigned(buffer, ip + IP_FRAGMENT) & FRAGMENT_BITS) == 0) {
                put(buffer, at, buffer.get(ip + IP_PROTOCOL), headerBytes, totalBytes, mtuBytes);
            }
        } else if (type == Ethernet.TYPE_IPV6 && version == IP6_VERSION && packetBytes >= IP6_BYTES) {
            int totalBytes = IP6_BYTES + unsigned(buffer, ip + IP6_PAYLOAD_LENGTH);
            if (totalBytes <= packetBytes) {
                put(buffer, at, buffer.get(ip + IP6_NEXT_HEADER), IP6_BYTES, totalBytes, mtuBytes);
            }
        }
    }

    private static void put(ByteBuffer buffer, int at, int protocol, int headerBytes, int totalBytes, int mtuBytes) {
        switch (protocol) {
            case TCP -> {
                if (totalBytes - headerBytes >= TCP_MIN_BYTES) {
                    if (totalBytes > mtuBytes) {
                        cut(buffer, at, headerBytes, totalBytes, mtuBytes);
                    } else {
                        complete(buffer, at, headerBytes, totalBytes, TCP, TCP_CHECKSUM);
                    }
                }
            }
            case UDP -> {
                if (totalBytes - headerBytes >= UDP_BYTES) {
                    complete(buffer, at, headerBytes, totalBytes, UDP, UDP_CHECKSUM);
                }
            }
            default -> {
                // The sender has completed its checksum, if it has one.
            }
        }
    }

    /**
     * A checksum field that contains the pseudo-header's sum must be completed. If it is complete by chance, completing
     * it gives the same value.
     */
    private static void complete(ByteBuffer buffer, int at, int headerBytes, int totalBytes, int protocol, int field) {
        int ip = at + BYTES + Ethernet.HEADER_BYTES;
        int sum = pseudoHeader(buffer, ip, protocol, totalBytes - headerBytes);
        if (unsigned(buffer, ip + headerBytes + field) == sum) {
            buffer.put(at, (byte) NEEDS_CHECKSUM);
            putNative(buffer, at + CHECKSUM_START, Ethernet.HEADER_BYTES + headerBytes);
            putNative(buffer, at + CHECKSUM_OFFSET, field);
        }
    }

    private static void cut(ByteBuffer buffer, int at, int headerBytes, int totalBytes, int mtuBytes) {
        int tcp = at + BYTES + Ethernet.HEADER_BYTES + headerBytes;
        int tcpHeaderBytes = (buffer.get(tcp + TCP_DATA_OFFSET) >>> WORD & NIBBLE) * WORD;
        int segmentBytes = mtuBytes - headerBytes - tcpHeaderBytes;
        if (tcpHeaderBytes < TCP_MIN_BYTES || tcpHeaderBytes > totalBytes - headerBytes || segmentBytes < 1) {
            return;
        }
        int ip = at + BYTES + Ethernet.HEADER_BYTES;
        int sum = pseudoHeader(buffer, ip, TCP, totalBytes - headerBytes);
        buffer.putShort(tcp + TCP_CHECKSUM, (short) sum);
        buffer.put(at, (byte) NEEDS_CHECKSUM).put(at + GSO_TYPE, (byte) (isV6(buffer, ip) ? GSO_TCPV6 : GSO_TCPV4));
        putNative(buffer, at + HEADER_LENGTH, Ethernet.HEADER_BYTES + headerBytes + tcpHeaderBytes);
        putNative(buffer, at + GSO_SIZE, segmentBytes);
        putNative(buffer, at + CHECKSUM_START, Ethernet.HEADER_BYTES + headerBytes);
        putNative(buffer, at + CHECKSUM_OFFSET, TCP_CHECKSUM);
    }

    /** The sum of addresses, protocol and length (RFC 9293, section 3.1), not complemented. */
    private static int pseudoHeader(ByteBuffer buffer, int ip, int protocol, int bytes) {
        int sum = protocol + bytes;
        boolean isV6 = isV6(buffer, ip);
        // In both versions the addresses end the header's fixed part.
        for (int i = isV6 ? IP6_ADDRESSES : IP_ADDRESSES; i < (isV6 ? IP6_BYTES : IP_MIN_BYTES); i += Short.BYTES) {
            sum += unsigned(buffer, ip + i);
        }
        sum = (sum & LOW) + (sum >>> Short.SIZE);
        return (sum & LOW) + (sum >>> Short.SIZE);
    }

    private static boolean isV6(ByteBuffer buffer, int ip) {
        return buffer.get(ip) >>> WORD == IP6_VERSION;
    }

    private static int unsigned(ByteBuffer buffer, int at) {
        return Short.toUnsignedInt(buffer.getShort(at));
    }

    private static void putNative(ByteBuffer buffer, int at, int value) {
        short bigEndian = (short) value;
        buffer.putShort(
                at, ByteOrder.nativeOrder() == ByteOrder.BIG_ENDIAN ? bigEndian : Short.reverseBytes(bigEndian));
    }
}
