package dev.troupe.api;

import java.math.BigInteger;
import java.nio.ByteBuffer;

/**
 * A range of addresses of one family for pools, which need not be a network. Both ends are included.
 *
 * @param first the lowest address
 * @param last the highest address
 */
public record AddressRange(IpAddress first, IpAddress last) {
    public AddressRange {
        if (first.isV4() != last.isV4()) {
            throw new IllegalArgumentException("a range has two families: " + first + "-" + last);
        }
        if (first.compareTo(last) > 0) {
            throw new IllegalArgumentException("a range ends before it begins: " + first + "-" + last);
        }
    }

    /** All addresses of a network. */
    public static AddressRange of(IpNetwork network) {
        BigInteger count = BigInteger.ONE.shiftLeft(network.base().bits() - network.prefixLength());
        return new AddressRange(network.base(), plus(network.base(), count.subtract(BigInteger.ONE)));
    }

    /**
     * Parses {@code 192.168.10.0/28}, {@code 2001:db8::/64} or {@code 192.168.10.240-192.168.10.250}; a single address is a range too.
     *
     * @throws IllegalArgumentException for another format
     */
    public static AddressRange parse(String text) {
        int dash = text.indexOf('-');
        if (dash >= 0) {
            return new AddressRange(
                    IpAddress.parse(text.substring(0, dash).strip()),
                    IpAddress.parse(text.substring(dash + 1).strip()));
        }
        if (text.indexOf('/') >= 0) {
            // A network without a range includes all its addresses.
            return of(IpNetwork.around(text)
                    .orElseThrow(() -> new IllegalArgumentException("not a network in CIDR notation: " + text)));
        }
        IpAddress single = IpAddress.parse(text);
        return new AddressRange(single, single);
    }

    /** Whether the address is in the range. */
    public boolean contains(IpAddress address) {
        return address.compareTo(first) >= 0 && address.compareTo(last) <= 0;
    }

    public boolean overlaps(AddressRange other) {
        return first.compareTo(other.last) <= 0 && other.first.compareTo(last) <= 0;
    }

    /** The number of addresses, at most {@link Long#MAX_VALUE}. */
    public long size() {
        return Math.min(offset(last), Long.MAX_VALUE - 1) + 1;
    }

    /** The address with this offset from the first. */
    public IpAddress address(long offset) {
        return plus(first, BigInteger.valueOf(offset));
    }

    /** The offset of an address in the range, at most {@link Long#MAX_VALUE}. */
    public long offset(IpAddress address) {
        return number(address)
                .subtract(number(first))
                .min(BigInteger.valueOf(Long.MAX_VALUE))
                .longValue();
    }

    private static BigInteger number(IpAddress address) {
        return new BigInteger(
                1,
                ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(address.high())
                        .putLong(address.low())
                        .array());
    }

    private static IpAddress plus(IpAddress address, BigInteger offset) {
        BigInteger sum = number(address).add(offset);
        return new IpAddress(address.isV4(), sum.shiftRight(Long.SIZE).longValue(), sum.longValue());
    }

    @Override
    public String toString() {
        return first + "-" + last;
    }
}
