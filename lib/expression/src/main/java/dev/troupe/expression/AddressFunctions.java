package dev.troupe.expression;

import static dev.troupe.expression.ValueType.STRING;

import dev.cel.common.types.SimpleType;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpNetwork;

/** {@code ip}, {@code cidr}, and their properties. */
final class AddressFunctions {
    private static final ValueType<IpAddress> IP = ValueType.of("net.IP", IpAddress.class);
    private static final ValueType<AddressWithPrefix> CIDR = ValueType.of("net.CIDR", AddressWithPrefix.class);
    private static final IpAddress BROADCAST = IpAddress.parse("255.255.255.255");
    private static final IpNetwork LOCAL_MULTICAST = IpNetwork.parse("224.0.0.0/24");
    private static final IpNetwork LOCAL_MULTICAST_V6 = IpNetwork.parse("ff02::/16");

    private AddressFunctions() {}

    /** An address in its network, as {@code 192.168.0.1/24}. */
    private record AddressWithPrefix(IpAddress address, IpNetwork network) {
        static AddressWithPrefix parse(String text) {
            IpNetwork network = IpNetwork.around(text)
                    .orElseThrow(() -> new IllegalArgumentException(
                            "network address parse error during conversion from string: \"" + text + '"'));
            return new AddressWithPrefix(IpAddress.parse(text.substring(0, text.indexOf('/'))), network);
        }

        boolean contains(AddressWithPrefix other) {
            return network.contains(other.network);
        }
    }

    static FunctionLibrary library() {
        return new FunctionLibrary()
                .global("ip", IP.cel(), STRING, IpAddress::parse)
                .global("isIP", SimpleType.BOOL, STRING, Parsing.succeeds(IpAddress::parse))
                .global(
                        "ip.isCanonical",
                        SimpleType.BOOL,
                        STRING,
                        text -> IpAddress.parse(text).toString().equals(text))
                .global("string", SimpleType.STRING, IP, IpAddress::toString)
                .member("family", SimpleType.INT, IP, address -> address.isV4() ? 4L : 6L)
                .member("isUnspecified", SimpleType.BOOL, IP, AddressFunctions::isUnspecified)
                .member(
                        "isLoopback",
                        SimpleType.BOOL,
                        IP,
                        address -> address.toInetAddress().isLoopbackAddress())
                .member(
                        "isLinkLocalMulticast",
                        SimpleType.BOOL,
                        IP,
                        address -> LOCAL_MULTICAST.contains(address) || LOCAL_MULTICAST_V6.contains(address))
                .member(
                        "isLinkLocalUnicast",
                        SimpleType.BOOL,
                        IP,
                        address -> address.toInetAddress().isLinkLocalAddress())
                .member("isGlobalUnicast", SimpleType.BOOL, IP, AddressFunctions::isGlobalUnicast)
                .global("cidr", CIDR.cel(), STRING, AddressWithPrefix::parse)
                .global("isCIDR", SimpleType.BOOL, STRING, Parsing.succeeds(AddressWithPrefix::parse))
                .global("string", SimpleType.STRING, CIDR, cidr -> cidr.address + "/" + cidr.network.prefixLength())
                .member("containsIP", SimpleType.BOOL, CIDR, IP, (cidr, address) -> cidr.network.contains(address))
                .member(
                        "containsIP",
                        SimpleType.BOOL,
                        CIDR,
                        STRING,
                        (cidr, address) -> cidr.network.contains(IpAddress.parse(address)))
                .member("containsCIDR", SimpleType.BOOL, CIDR, CIDR, AddressWithPrefix::contains)
                .member(
                        "containsCIDR",
                        SimpleType.BOOL,
                        CIDR,
                        STRING,
                        (cidr, other) -> cidr.contains(AddressWithPrefix.parse(other)))
                .member("ip", IP.cel(), CIDR, AddressWithPrefix::address)
                .member("masked", CIDR.cel(), CIDR, cidr -> new AddressWithPrefix(cidr.network.base(), cidr.network))
                .member("prefixLength", SimpleType.INT, CIDR, cidr -> (long) cidr.network.prefixLength());
    }

    private static boolean isUnspecified(IpAddress address) {
        return address.high() == 0 && address.low() == 0;
    }

    private static boolean isGlobalUnicast(IpAddress address) {
        var java = address.toInetAddress();
        return !isUnspecified(address)
                && !address.equals(BROADCAST)
                && !java.isLoopbackAddress()
                && !java.isMulticastAddress()
                && !java.isLinkLocalAddress();
    }
}
