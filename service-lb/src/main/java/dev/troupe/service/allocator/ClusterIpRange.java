package dev.troupe.service.allocator;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpNetwork;
import java.util.Iterator;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/**
 * One range of Services' addresses.
 *
 * @param all all addresses of the range; the first is never allocated, nor is the last of an IPv4 range
 */
public record ClusterIpRange(IpNetwork all) {
    private static final int SMALLEST_PART = 16;
    private static final int LARGEST_PART = 256;

    /** Of a larger range only the beginning is allocated automatically, so that offsets fit into a long. */
    private static final int MAX_BITS = 60;

    /** The address at this offset from the lowest, which names the range: 1 is the API's. */
    public IpAddress address(long offset) {
        return new IpAddress(all.base().isV4(), all.base().high(), all.base().low() + offset);
    }

    /** The number of bits in which its addresses differ. */
    private int freeBits() {
        return all.base().bits() - all.prefixLength();
    }

    /** Whether a Service may have the address. */
    public boolean contains(IpAddress address) {
        return all.contains(address)
                && !address.equals(all.base())
                && !(address.isV4() && address.equals(address(highest() + 1)));
    }

    /**
     * All addresses, in the order of automatic allocation: the upper part from a random place on, then the lower part,
     * which is left to users' choices as long as possible, as in Kubernetes.
     */
    Iterator<IpAddress> candidates(RandomGenerator random) {
        long count = highest();
        long part = Math.clamp((1L << Math.min(freeBits(), MAX_BITS)) / SMALLEST_PART, SMALLEST_PART, LARGEST_PART);
        long upper = part < count ? count - part : count;
        long start = upper > 0 ? random.nextLong(upper) : 0;
        return LongStream.range(0, count)
                .mapToObj(i -> address(count - (i < upper ? (start + i) % upper : i)))
                .iterator();
    }

    private long highest() {
        return (1L << Math.min(freeBits(), MAX_BITS)) - (all.base().isV4() ? 2 : 1);
    }

    @Override
    public String toString() {
        return all.toString();
    }
}
