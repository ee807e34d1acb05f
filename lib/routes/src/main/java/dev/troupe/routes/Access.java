package dev.troupe.routes;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.network.IngressClasses;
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
     * @param consent what the Service must agree to, or null if it need not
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
            @Nullable Consent consent,
            Template target,
            String method,
            List<String> copied,
            @Nullable Template signIn,
            Template returnTo,
            List<RouteFilter.SetHeader> headers) {}

    /**
     * The agreement of a Service to be asked by the Ingresses of another namespace.
     *
     * @param service {@code namespace/name}
     * @param asking the namespace of the Ingress
     */
    public record Consent(String service, String asking) {
        /** @param allowed the entries of the Service's annotation {@link IngressClasses#AUTH_NAMESPACES} */
        public boolean isGivenBy(List<String> allowed) {
            return allowed.contains(asking) || allowed.contains("*");
        }

        /** The same for a Service that does not exist, so that it tells nothing about the other namespace. */
        public String refusal() {
            return "auth-url names the Service " + service + ", whose annotation " + IngressClasses.AUTH_NAMESPACES
                    + " does not list the namespace " + asking;
        }
    }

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
