package dev.troupe.api;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An IP address. It can contain nothing else, so text from objects is converted to this type before it is used in a
 * rule, a command or a header.
 *
 * @param isV4 whether it is an IPv4 address
 * @param high the first 64 bits of an IPv6 address, 0 for IPv4
 * @param low the last 64 bits; for IPv4 all 32, as an unsigned number
 */
public record IpAddress(boolean isV4, long high, long low) implements Comparable<IpAddress> {
    private static final int V4_BITS = 32;
    private static final int V6_BITS = 128;
    private static final int GROUPS = 8;
    private static final int GROUP_MASK = 0xffff;
    private static final int BYTE_MASK = 0xff;
    private static final Pattern V6_CHARACTERS =
            Pattern.compile("[0-9a-fA-F:]{2,39}(?:[0-9]{1,3}(?:\\.[0-9]{1,3}){3})?");
    private static final Comparator<IpAddress> ORDER = Comparator.comparing((IpAddress address) -> !address.isV4)
            .thenComparing(IpAddress::high, Long::compareUnsigned)
            .thenComparing(IpAddress::low, Long::compareUnsigned);

    public IpAddress {
        if (isV4 && (high != 0 || low >>> V4_BITS != 0)) {
            throw new IllegalArgumentException("too many bits for an IPv4 address");
        }
    }

    /**
     * Parses {@code 10.9.8.7} or {@code 2001:db8::ffff}. Like Go's {@code net/netip} it refuses leading zeros in IPv4,
     * which some programs interpret as octal. It also refuses IPv4 addresses in IPv6 notation, and zones.
     *
     * @throws IllegalArgumentException for an invalid address
     */
    public static IpAddress parse(String text) {
        return read(text).orElseThrow(() -> new IllegalArgumentException("not an IP address: " + text));
    }

    /** Works like {@link #parse}, but accepts only IPv4. */
    public static IpAddress parseV4(String text) {
        return readV4(text).orElseThrow(() -> new IllegalArgumentException("not an IPv4 address: " + text));
    }

    /** Works like {@link #parse}, but returns empty for an invalid address. */
    public static Optional<IpAddress> read(String text) {
        if (text.indexOf(':') < 0) {
            return readV4(text);
        }
        if (!V6_CHARACTERS.matcher(text).matches()) {
            return Optional.empty();
        }
        int ending = text.lastIndexOf(':') + 1;
        if (text.indexOf('.') >= 0 && readV4(text.substring(ending)).isEmpty()) {
            return Optional.empty();
        }
        try {
            InetAddress address = InetAddress.ofLiteral(text);
            // Java converts an IPv4 address in IPv6 notation to IPv4.
            return address instanceof Inet4Address ? Optional.empty() : Optional.of(of(address));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** Works like {@link #parseV4}, but returns empty for an invalid address. */
    public static Optional<IpAddress> readV4(String text) {
        long address = 0;
        int octet = -1;
        int octets = 1;
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next == '.' && octet >= 0) {
                address = address << Byte.SIZE | octet;
                octet = -1;
                octets++;
            } else if (next >= '0' && next <= '9' && octet != 0) {
                octet = Math.max(octet, 0) * 10 + next - '0';
                if (octet > BYTE_MASK) {
                    return Optional.empty();
                }
            } else {
                return Optional.empty();
            }
        }
        return octets == Integer.BYTES && octet >= 0 ? Optional.of(v4(address << Byte.SIZE | octet)) : Optional.empty();
    }

    /** Returns the IPv4 address with this number. */
    public static IpAddress v4(long number) {
        return new IpAddress(true, 0, number);
    }

    /** Converts Java's address, without its zone. */
    public static IpAddress of(InetAddress address) {
        ByteBuffer bytes = ByteBuffer.wrap(address.getAddress());
        return bytes.remaining() == Integer.BYTES
                ? v4(Integer.toUnsignedLong(bytes.getInt()))
                : new IpAddress(false, bytes.getLong(), bytes.getLong());
    }

    /** Converts to Java's address, for sockets. */
    public InetAddress toInetAddress() {
        ByteBuffer bytes = isV4
                ? ByteBuffer.allocate(Integer.BYTES).putInt((int) low)
                : ByteBuffer.allocate(2 * Long.BYTES).putLong(high).putLong(low);
        try {
            return InetAddress.getByAddress(bytes.array());
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Returns the number of bits. */
    public int bits() {
        return isV4 ? V4_BITS : V6_BITS;
    }

    /** Returns the address with all bits after the first {@code prefix} cleared. */
    public IpAddress masked(int prefix) {
        if (isV4) {
            return v4(low & mask(prefix + V4_BITS));
        }
        return new IpAddress(false, high & mask(prefix), low & mask(prefix - Long.SIZE));
    }

    private static long mask(int ones) {
        return ones <= 0 ? 0 : -1L << Long.SIZE - Math.min(ones, Long.SIZE);
    }

    @Override
    public int compareTo(IpAddress other) {
        return ORDER.compare(this, other);
    }

    /** Returns the canonical notation of RFC 5952: lower case, the longest run of zero groups as {@code ::}. */
    @Override
    public String toString() {
        if (isV4) {
            return (low >> 24) + "." + (low >> 16 & BYTE_MASK) + "." + (low >> 8 & BYTE_MASK) + "." + (low & BYTE_MASK);
        }
        int start = -1;
        int longest = 1;
        for (int i = 0; i < GROUPS; i++) {
            int end = i;
            while (end < GROUPS && group(end) == 0) {
                end++;
            }
            if (end - i > longest) {
                start = i;
                longest = end - i;
            }
        }
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < GROUPS; i++) {
            if (i == start) {
                out.append("::");
                i += longest - 1;
            } else {
                out.append(out.isEmpty() || out.charAt(out.length() - 1) == ':' ? "" : ":")
                        .append(Integer.toHexString(group(i)));
            }
        }
        return out.toString();
    }

    private int group(int index) {
        long half = index < GROUPS / 2 ? high : low;
        return (int) (half >>> (GROUPS / 2 - 1 - index % (GROUPS / 2)) * Short.SIZE) & GROUP_MASK;
    }
}
