package dev.troupe.routes;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.ResourceKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Who may use a rule.
 *
 * @param allowed the clients' addresses; empty for all
 * @param either whether one of the address, the password and the external service suffices; otherwise all must agree
 */
public record Access(
        List<IpNetwork> allowed,
        List<IpNetwork> denied,
        @Nullable Basic basic,
        @Nullable External external,
        boolean either)
        implements RouteFilter {
    /** What the client's address alone decides. */
    public enum Verdict {
        PASS,
        REFUSE,
        AUTHENTICATE
    }

    /** @param byKey whether each key of the Secret is a user; otherwise its key {@code auth} is a file of htpasswd */
    public record Basic(ResourceKey secret, boolean byKey, String realm) {}

    /**
     * A server that is asked before each request. Its answer 2xx lets the request pass.
     *
     * @param host the host in the server's URL, or empty for the host of the request
     * @param service the Service that the host names, or null if it names none
     * @param target path and query
     * @param copied the headers of its answer that the backend gets, and that a client cannot set
     * @param signIn the URL to which a client is redirected after 401, or null to pass the 401 on
     * @param returnTo the value of the header {@code X-Auth-Request-Redirect}
     * @param headers further headers for the request to this server
     */
    public record External(
            boolean tls,
            String host,
            int port,
            @Nullable ServiceBackendRef service,
            Template target,
            String method,
            List<String> copied,
            @Nullable Template signIn,
            Template returnTo,
            List<RouteFilter.SetHeader> headers) {}

    public Verdict verdict(IpAddress client) {
        boolean asks = basic != null || external != null;
        boolean listed = !within(denied, client) && (allowed.isEmpty() || within(allowed, client));
        if (!listed) {
            return either && asks ? Verdict.AUTHENTICATE : Verdict.REFUSE;
        }
        return !asks || (either && !allowed.isEmpty()) ? Verdict.PASS : Verdict.AUTHENTICATE;
    }

    static boolean within(List<IpNetwork> networks, IpAddress address) {
        return networks.stream().anyMatch(network -> network.contains(address));
    }
}
