package dev.troupe.service;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.IpNetwork;
import java.net.InetAddress;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Lets a test that is written with IPv4 addresses run in either family: each has a twin in {@code fd00::/96}. */
public record Addressing(IpFamily family) {
    private static final Pattern V4 = Pattern.compile("(\\d+\\.\\d+\\.\\d+\\.\\d+)(?:/(\\d+))?");
    private static final long HIGH = 0xfd00L << 48;

    /** Translates all addresses and networks in a text. */
    public String text(String text) {
        return family == IpFamily.V4 ? text : V4.matcher(text).replaceAll(Addressing::twin);
    }

    private static String twin(MatchResult found) {
        if (found.group().equals("0.0.0.0/0")) {
            return "::/0";
        }
        IpAddress twin =
                new IpAddress(false, HIGH, IpAddress.parseV4(found.group(1)).low());
        return twin + (found.group(2) == null ? "" : "/" + (96 + Integer.parseInt(found.group(2))));
    }

    public IpAddress address(String v4) {
        return IpAddress.parse(text(v4));
    }

    public IpNetwork network(String v4) {
        return IpNetwork.parse(text(v4));
    }

    /** An address that a socket has seen, as tests write it; one that has no twin stays as it is. */
    public static String written(InetAddress seen) {
        IpAddress address = IpAddress.of(seen);
        return (address.high() == HIGH ? IpAddress.v4(address.low()) : address).toString();
    }
}
