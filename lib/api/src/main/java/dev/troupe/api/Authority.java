package dev.troupe.api;

import java.net.URI;

/** The text {@code host:port}, as in URLs, where an IPv6 address is in brackets. */
public final class Authority {
    private Authority() {}

    /** Joins a host and a port: {@code name:80}, {@code 10.0.0.1:80} or {@code [fd00::1]:80}. */
    public static String of(String host, int port) {
        return bracketed(host) + ':' + port;
    }

    public static String of(IpAddress address, int port) {
        return of(address.toString(), port);
    }

    /** Returns the URL of a server, without a path. */
    public static URI https(String host, int port) {
        return URI.create("https://" + of(host, port));
    }

    /** Puts an IPv6 address in brackets, and returns any other host as it is. */
    public static String bracketed(String host) {
        return host.indexOf(':') < 0 || host.startsWith("[") ? host : '[' + host + ']';
    }

    /** Returns a host without the brackets that {@link URI#getHost} and Pekko's addresses keep. */
    public static String bare(String host) {
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }

    /** Returns the host of {@code host:port}, without brackets. */
    public static String host(String authority) {
        int colon = authority.lastIndexOf(':');
        return bare(colon < 0 || authority.endsWith("]") ? authority : authority.substring(0, colon));
    }

    /** Returns a host without brackets, and an address in its canonical notation, so that it can be compared as text. */
    public static String canonical(String host) {
        String bare = bare(host);
        return IpAddress.read(bare).map(IpAddress::toString).orElse(bare);
    }
}
