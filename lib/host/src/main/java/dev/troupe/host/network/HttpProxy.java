package dev.troupe.host.network;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A proxy for calls that leave the cluster.
 *
 * @param user the user name for the proxy, or empty if the proxy needs no password
 */
public record HttpProxy(String host, int port, String user, String password) {
    private static final int HTTP = 80;

    /**
     * Parses {@code http://USER:PASSWORD@HOST:PORT}, of which only the host is required.
     *
     * @throws IllegalArgumentException with the cause; it does not quote the text, which may contain a password
     */
    public static HttpProxy parse(String text) {
        String[] parts = (text.contains("://") ? text : "http://" + text).split("://", 2);
        if (!parts[0].equalsIgnoreCase("http")) {
            throw new IllegalArgumentException("only proxies with the scheme http are supported");
        }
        int at = parts[1].lastIndexOf('@');
        String[] login = parts[1].substring(0, Math.max(at, 0)).split(":", 2);
        HostAndOptionalPort address = HostAndOptionalPort.read(
                        parts[1].substring(at + 1).split("/", 2)[0])
                .orElseThrow(() -> new IllegalArgumentException("it is not http://HOST:PORT"));
        return new HttpProxy(
                address.host(),
                address.port().orElse(HTTP),
                decoded(login[0]),
                login.length > 1 ? decoded(login[1]) : "");
    }

    private static String decoded(String text) {
        if (Pattern.compile("%(?!\\p{XDigit}{2})").matcher(text).find()) {
            throw new IllegalArgumentException("a % in its user or password must be written as %25");
        }
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /** The value of the header {@code Proxy-Authorization}; empty if the proxy needs none. */
    public Optional<String> authorization() {
        byte[] login = (user + ':' + password).getBytes(StandardCharsets.UTF_8);
        return user.isEmpty()
                ? Optional.empty()
                : Optional.of("Basic " + Base64.getEncoder().encodeToString(login));
    }

    /** Returns the host and the port, without the user and the password. */
    @Override
    public String toString() {
        return (host.contains(":") ? '[' + host + ']' : host) + ':' + port;
    }
}
