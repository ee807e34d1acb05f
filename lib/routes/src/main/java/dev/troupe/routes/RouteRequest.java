package dev.troupe.routes;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a request that routes compare.
 *
 * @param path the path, normalized by {@link RequestPath#plain}
 * @param query the query as the client sent it, or empty if there is none
 * @param headers returns the values of the header with a given name
 */
public record RouteRequest(
        String method, String path, String query, Function<String, List<String>> headers, RegexBudget budget) {

    /** Returns the same request for another path. */
    public RouteRequest withPath(String other) {
        return new RouteRequest(method, other, query, headers, budget);
    }

    /** Returns whether the request is a call of gRPC. */
    public boolean isGrpc() {
        String type = header("content-type");
        return type != null
                && (type.equals("application/grpc")
                        || type.startsWith("application/grpc+")
                        || type.startsWith("application/grpc;"));
    }

    /** Returns the value of a header, or null. Repeated headers count as one list (RFC 9110, 5.3). */
    public @Nullable String header(String name) {
        List<String> values = headers.apply(name);
        return values.isEmpty() ? null : String.join(",", values);
    }

    /** Returns the first value of a cookie, or null. */
    public @Nullable String cookie(String name) {
        for (String line : headers.apply("cookie")) {
            for (String pair : line.split(";", -1)) {
                if (pair.strip().startsWith(name + '=')) {
                    return pair.strip().substring(name.length() + 1);
                }
            }
        }
        return null;
    }

    /** Returns the first value of a parameter of the query, or null. */
    public @Nullable String parameter(String name) {
        for (String pair : RequestPath.text(query).split("&", -1)) {
            int equals = pair.indexOf('=');
            if (decoded(equals < 0 ? pair : pair.substring(0, equals)).equals(name)) {
                return equals < 0 ? "" : decoded(pair.substring(equals + 1));
            }
        }
        return null;
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            return text;
        }
    }
}
