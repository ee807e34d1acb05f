package dev.troupe.httpproxy;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.HostAndPort;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Separates the headers of a message from those of one connection, which are not forwarded (RFC 9110, 7.6.1). */
public final class HopByHopHeaders {
    private static final Set<String> HOP_BY_HOP = Set.of(
            "connection",
            "keep-alive",
            "proxy-connection",
            "proxy-authenticate",
            "proxy-authorization",
            "te",
            "transfer-encoding",
            "upgrade",
            "http2-settings");

    private HopByHopHeaders() {}

    /** Whether a name in lower case is always one of them. */
    static boolean has(String name) {
        return HOP_BY_HOP.contains(name);
    }

    /** Adds the end-to-end headers of {@code from} to {@code to}. */
    static void copy(MultiMap from, MultiMap to) {
        Set<String> named = named(from);
        for (Map.Entry<String, String> header : from) {
            String name = header.getKey().toLowerCase(Locale.ROOT);
            if (!HOP_BY_HOP.contains(name) && !named.contains(name)) {
                to.add(header.getKey(), header.getValue());
            }
        }
    }

    /** Adds the trailers of a backend's response. */
    static void copyTrailers(HttpClientResponse answer, HttpServerResponse out) {
        if (!answer.trailers().isEmpty()) {
            copy(answer.trailers(), out.trailers());
        }
    }

    /** HTTP/2 has its own field for the host, and allows only this header for one connection (RFC 9113, 8.2.2). */
    static void fitForHttp2(HttpServerRequest front, HttpClientRequest request) {
        String host = request.headers().get(HttpHeaders.HOST);
        HostAndPort authority = host == null ? null : HostAndPort.parseAuthority(host, -1);
        if (authority != null) {
            request.authority(authority).headers().remove(HttpHeaders.HOST);
        }
        if (front.headers().contains("TE", "trailers", true)) {
            request.putHeader("TE", "trailers");
        }
    }

    /** A copy of the end-to-end headers; the caller may change it. */
    public static MultiMap of(MultiMap headers) {
        MultiMap copy = HttpHeaders.headers();
        copy(headers, copy);
        return copy;
    }

    /** The hop-by-hop headers that the Connection header lists. */
    private static Set<String> named(MultiMap headers) {
        List<String> values = headers.getAll(HttpHeaders.CONNECTION);
        if (values.isEmpty()) {
            return Set.of();
        }
        Set<String> names = new HashSet<>();
        for (String value : values) {
            for (String name : value.split(",", -1)) {
                names.add(name.trim().toLowerCase(Locale.ROOT));
            }
        }
        return names;
    }
}
