package dev.troupe.api.validation.common;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpNetwork;
import java.util.Optional;
import java.util.regex.Pattern;

/** Validates IP addresses and networks in fields; an object may keep its existing values. */
public final class Addresses {
    static final String IP_MESSAGE = "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)";
    private static final String CIDR_MESSAGE = "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)";
    private static final Pattern PADDING = Pattern.compile("(^|[./])0+(?=[0-9])");
    private static final Pattern MAPPED = Pattern.compile("(?i)([0:]*:ffff:)([0-9.]+)(/[0-9]{1,3})?");

    private Addresses() {}

    public static boolean isIp(String text) {
        return IpAddress.read(text).isPresent();
    }

    /** Whether it is an address in canonical notation. */
    static boolean isCanonical(String text) {
        return IpAddress.read(text).map(IpAddress::toString).equals(Optional.of(text));
    }

    public static void ip(String text, Path path, Errors errors) {
        if (!isIp(text) && !errors.isKept(path, text)) {
            errors.invalid(path, text, faultOfIp(text));
        }
    }

    public static void cidr(String text, Path path, Errors errors) {
        if (IpNetwork.read(text).isEmpty() && !errors.isKept(path, text)) {
            errors.invalid(path, text, faultOfCidr(text));
        }
    }

    /** Why the text is invalid, although some programs accept it as an address. */
    private static String faultOfIp(String text) {
        if (isIp(unpadded(text))) {
            return "must not have leading 0s";
        }
        return MAPPED.matcher(text).matches() ? "must not be an IPv4-mapped IPv6 address" : IP_MESSAGE;
    }

    private static String faultOfCidr(String text) {
        if (IpNetwork.around(text).isPresent()) {
            return "must not have bits set beyond the prefix length";
        }
        if (IpNetwork.around(unpadded(text)).isPresent()) {
            return "must not have leading 0s in IP or prefix length";
        }
        return MAPPED.matcher(text).matches() && text.indexOf('/') >= 0
                ? "must not have an IPv4-mapped IPv6 address"
                : CIDR_MESSAGE;
    }

    private static String unpadded(String text) {
        return PADDING.matcher(text).replaceAll("$1");
    }
}
