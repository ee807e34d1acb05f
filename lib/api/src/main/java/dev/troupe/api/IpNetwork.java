package dev.troupe.api;

import java.util.Optional;

/**
 * A range of IP addresses in CIDR notation.
 *
 * @param base the lowest address, without bits beyond the prefix
 * @param prefixLength the length of the common prefix, in bits
 */
public record IpNetwork(IpAddress base, int prefixLength) {
    /** Every IPv4 address. */
    public static final IpNetwork ALL_V4 = new IpNetwork(IpAddress.v4(0), 0);

    private static final int LONGEST_TEXT = 3;

    public IpNetwork {
        if (prefixLength < 0 || prefixLength > base.bits()) {
            throw new IllegalArgumentException("no network has the prefix /" + prefixLength);
        }
        if (!base.equals(base.masked(prefixLength))) {
            throw new IllegalArgumentException(
                    base + "/" + prefixLength + " is no network: it has bits set beyond the prefix");
        }
    }

    /**
     * Parses {@code 10.244.1.0/24} or {@code 2001:db8::/64}.
     *
     * @throws IllegalArgumentException if it is no network, or the address in it is not the lowest
     */
    public static IpNetwork parse(String text) {
        return read(text).orElseThrow(() -> refused("a", text));
    }

    /** Works like {@link #parse}, but accepts only IPv4. */
    public static IpNetwork parseV4(String text) {
        return read(text).filter(network -> network.base.isV4()).orElseThrow(() -> refused("an IPv4", text));
    }

    private static IllegalArgumentException refused(String what, String text) {
        return new IllegalArgumentException(around(text)
                .filter(network -> read(text).isEmpty())
                .map(network -> text + " has bits set beyond its prefix; the network is " + network)
                .orElse("not " + what + " range in CIDR notation: " + text));
    }

    /** Works like {@link #parse}, but returns empty for an invalid text. */
    public static Optional<IpNetwork> read(String text) {
        return around(text)
                .filter(network ->
                        IpAddress.read(text.substring(0, text.indexOf('/'))).equals(Optional.of(network.base)));
    }

    /** Returns the network of an address with a prefix, such as {@code 10.244.1.7/24}, or empty for another format. */
    public static Optional<IpNetwork> around(String text) {
        int slash = text.indexOf('/');
        if (slash < 0 || text.length() - slash - 1 > LONGEST_TEXT) {
            return Optional.empty();
        }
        int prefix = 0;
        String length = text.substring(slash + 1);
        for (char digit : length.toCharArray()) {
            if (digit < '0' || digit > '9') {
                return Optional.empty();
            }
            prefix = prefix * 10 + digit - '0';
        }
        int bits = prefix;
        return IpAddress.read(text.substring(0, slash))
                .filter(address ->
                        bits <= address.bits() && Integer.toString(bits).equals(length))
                .map(address -> new IpNetwork(address.masked(bits), bits));
    }

    /** Returns whether the network contains an address. */
    public boolean contains(IpAddress address) {
        return address.isV4() == base.isV4() && address.masked(prefixLength).equals(base);
    }

    /** Returns whether the network contains all addresses of another one. */
    public boolean contains(IpNetwork other) {
        return prefixLength <= other.prefixLength && contains(other.base);
    }

    /** Returns whether the networks have common addresses. */
    public boolean overlaps(IpNetwork other) {
        return contains(other) || other.contains(this);
    }

    /** Returns the number of addresses in an IPv4 network. */
    public long size() {
        if (!base.isV4()) {
            throw new IllegalArgumentException("more addresses than can be counted: " + this);
        }
        return 1L << base.bits() - prefixLength;
    }

    /**
     * Returns the address with this offset from the lowest one.
     *
     * @throws IllegalArgumentException if it is outside the network
     */
    public IpAddress address(long offset) {
        int free = base.bits() - prefixLength;
        if (offset < 0 || (free < Long.SIZE && offset >>> free != 0)) {
            throw new IllegalArgumentException(this + " has no address number " + offset);
        }
        return new IpAddress(base.isV4(), base.high(), base.low() | offset);
    }

    @Override
    public String toString() {
        return base + "/" + prefixLength;
    }
}
