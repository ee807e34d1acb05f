package dev.troupe.apiserver.security;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import java.net.URI;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognises requests that a browser sends for a page of another website. The browser adds the user's client certificate
 * to these too, so the website could act as the user.
 */
final class ForeignPages {
    private static final int HTTPS = 443;

    /** Some client libraries name this machine as their origin. */
    private static final Set<String> LOCAL = Set.of("localhost", "127.0.0.1", "[::1]");

    private static final Pattern OTHER_SCHEME = Pattern.compile("^(http|ws|wss)://");

    private ForeignPages() {}

    /** Whether another website has caused this request. Browsers name the website in the header {@code Origin}. */
    static boolean caused(HttpServerRequest request) {
        String origin = request.getHeader(HttpHeaders.ORIGIN);
        return origin != null && !isOwn(withTls(origin, request), request.authority());
    }

    /**
     * WebSocket libraries derive an origin from the server's address, and some give it the scheme {@code http}. In a
     * browser, such a page could come from anybody on the network.
     */
    private static String withTls(String origin, HttpServerRequest request) {
        return isFromBrowser(request) ? origin : OTHER_SCHEME.matcher(origin).replaceFirst("https://");
    }

    /** Pages cannot remove the first header, nor change the second one of a WebSocket, which may lack the first. */
    private static boolean isFromBrowser(HttpServerRequest request) {
        String agent = request.getHeader(HttpHeaders.USER_AGENT);
        return request.headers().contains("Sec-Fetch-Site") || (agent != null && agent.startsWith("Mozilla/"));
    }

    /** @param server the address to which the request was sent */
    static boolean isOwn(String origin, @Nullable HostAndPort server) {
        URI page;
        try {
            page = URI.create(origin);
        } catch (IllegalArgumentException malformed) {
            return false;
        }
        String host = page.getHost(); // null for "null", which browsers send for pages without a website
        return host != null
                && (LOCAL.contains(host)
                        || (server != null
                                && "https".equals(page.getScheme())
                                && name(host).equals(name(server.host()))
                                && port(page.getPort()) == port(server.port())));
    }

    private static String name(String host) {
        String lower = host.toLowerCase(Locale.ROOT);
        return lower.startsWith("[") ? lower.substring(1, lower.length() - 1) : lower;
    }

    private static int port(int given) {
        return given > 0 ? given : HTTPS;
    }
}
