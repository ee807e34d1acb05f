package dev.troupe.apicommands.access;

import dev.troupe.api.Authority;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import java.net.URI;
import java.util.Optional;

/**
 * The address of an API.
 *
 * @param host a name, or an IP address without brackets
 */
public record ServerAddress(String host, int port) {
    /** The default port of the API. */
    public static final int DEFAULT_PORT = 6443;

    private static final int LAST_PORT = 65_535;

    public ServerAddress {
        host = Authority.canonical(host);
        boolean isHost = IpAddress.read(host).isPresent() || host.matches("[^/:\\[\\]]+");
        if (!isHost || port < 1 || port > LAST_PORT) {
            throw new IllegalArgumentException("not the address of an API, HOST or HOST:PORT: " + host + ":" + port);
        }
    }

    /** Reads {@code host:port}, or {@code host}. An IPv6 address needs brackets before a port. */
    public static ServerAddress parse(String text) {
        int colon = text.lastIndexOf(':');
        try {
            return colon < 0 || text.endsWith("]") || IpAddress.read(text).isPresent()
                    ? new ServerAddress(text, DEFAULT_PORT)
                    : new ServerAddress(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("not the address of an API, HOST or HOST:PORT: " + text, e);
        }
    }

    /** The family of its address; empty for a name. */
    public Optional<IpFamily> family() {
        return IpAddress.read(host).map(IpFamily::of);
    }

    /** Returns the URL of a path on this server. */
    public URI uri(String path) {
        return URI.create("https://" + this + path);
    }

    @Override
    public String toString() {
        return Authority.of(host, port);
    }
}
