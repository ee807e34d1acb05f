package dev.troupe.httpproxy;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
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
