package dev.troupe.httpserver;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.util.Locale;

/**
 * The name of a header that every response has, encoded once. Vert.x would convert a string for each response.
 *
 * @param spelled the name as kube-apiserver sends it over HTTP/1.1
 * @param lowerCase the name as HTTP/2 requires it, which also finds the header in any protocol
 */
public record HeaderName(CharSequence spelled, CharSequence lowerCase) {
    public static HeaderName of(String name) {
        return new HeaderName(
                HttpHeaders.createOptimized(name), HttpHeaders.createOptimized(name.toLowerCase(Locale.ROOT)));
    }

    /** Sets this header in the response to a request. */
    public void respond(HttpServerRequest request, CharSequence value) {
        request.response().putHeader(request.version() == HttpVersion.HTTP_2 ? lowerCase : spelled, value);
    }
}
