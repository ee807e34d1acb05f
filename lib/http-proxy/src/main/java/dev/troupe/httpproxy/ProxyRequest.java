package dev.troupe.httpproxy;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * How to forward a request.
 *
 * @param method the method for the backend
 * @param uri path and query at the backend, with one character for each byte
 * @param headers the headers for the backend, including {@code Host}; see {@link HopByHopHeaders#of}
 * @param backends the servers to try, in this order
 * @param answered may change the headers of the backend's response, whose status is set by then
 * @param body returns, for these headers, what changes the response's body; null to forward it unchanged
 * @param refused answers the client if no backend has; it must not forward the request again
 * @param known whether a new or reused connection leads to the intended server; otherwise nothing is sent on it
 * @param tried learns each backend to which a connection is attempted; the last one has answered or failed
 */
public record ProxyRequest(
        HttpMethod method,
        String uri,
        MultiMap headers,
        List<Backend> backends,
        Consumer<MultiMap> answered,
        Function<MultiMap, @Nullable BodyChange> body,
        Consumer<ProxyFailure> refused,
        Predicate<HttpConnection> known,
        Consumer<Backend> tried) {
    /** Creates a request for a caller that does not care which backend answers. */
    public ProxyRequest(
            HttpMethod method,
            String uri,
            MultiMap headers,
            List<Backend> backends,
            Consumer<MultiMap> answered,
            Function<MultiMap, @Nullable BodyChange> body,
            Consumer<ProxyFailure> refused,
            Predicate<HttpConnection> known) {
        this(method, uri, headers, backends, answered, body, refused, known, _ -> {});
    }

    /** Accepts any server at the backends' addresses. */
    public ProxyRequest(
            HttpMethod method,
            String uri,
            MultiMap headers,
            List<Backend> backends,
            Consumer<MultiMap> answered,
            Function<MultiMap, @Nullable BodyChange> body,
            Consumer<ProxyFailure> refused) {
        this(method, uri, headers, backends, answered, body, refused, connection -> true);
    }

    /** Creates a request whose response body is forwarded unchanged. */
    public ProxyRequest(
            HttpMethod method,
            String uri,
            MultiMap headers,
            List<Backend> backends,
            Consumer<MultiMap> answered,
            Consumer<ProxyFailure> refused) {
        this(method, uri, headers, backends, answered, head -> null, refused);
    }
}
