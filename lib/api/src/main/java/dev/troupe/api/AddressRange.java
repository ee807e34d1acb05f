package dev.troupe.api;

/**
 * A range of IPv4 addresses for pools, which need not be a network. Both ends are included.
 *
 * @param first the lowest address
 * @param last the highest address
 */
public record AddressRange(IpAddress first, IpAddress last) {
    public AddressRange {
        if (!first.isV4() || !last.isV4()) {
            throw new IllegalArgumentException("not a range of IPv4 addresses: " + first + "-" + last);
        }
        if (first.compareTo(last) > 0) {
            throw new IllegalArgumentException("a range ends before it begins: " + first + "-" + last);
        }
    }

    /** All addresses of a network. */
    public static AddressRange of(IpNetwork network) {
        return new AddressRange(network.base(), network.address(network.size() - 1));
    }

    /**
     * Parses {@code 192.168.10.0/28} or {@code 192.168.10.240-192.168.10.250}; a single address is a range too.
     *
     * @throws IllegalArgumentException for another format
     */
    public static AddressRange parse(String text) {
        int dash = text.indexOf('-');
        if (dash >= 0) {
            return new AddressRange(
                    IpAddress.parseV4(text.substring(0, dash).strip()),
                    IpAddress.parseV4(text.substring(dash + 1).strip()));
        }
        if (text.indexOf('/') >= 0) {
            // A network without a range includes all its addresses.
            return of(IpNetwork.around(text)
                    .orElseThrow(() -> new IllegalArgumentException("not a network in CIDR notation: " + text)));
        }
        IpAddress single = IpAddress.parseV4(text);
        return new AddressRange(single, single);
    }

    /** Whether the address is in the range. */
    public boolean contains(IpAddress address) {
        return address.compareTo(first) >= 0 && address.compareTo(last) <= 0;
    }

    public boolean overlaps(AddressRange other) {
        return first.compareTo(other.last) <= 0 && other.first.compareTo(last) <= 0;
    }

    /** The number of addresses. */
    public long size() {
        return last.low() - first.low() + 1;
    }

    /** The address with this offset from the first. */
    public IpAddress address(long offset) {
        return IpAddress.v4(first.low() + offset);
    }

    /** The offset of an address in the range. */
    public long offset(IpAddress address) {
        return address.low() - first.low();
    }

    @Override
    public String toString() {
        return first + "-" + last;
    }
}
