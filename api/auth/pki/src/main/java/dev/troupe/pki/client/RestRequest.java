package dev.troupe.pki.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A request of a {@link RestClient}. It can be sent several times. Not thread-safe. */
public final class RestRequest {
    public static final String JSON = "application/json";
    public static final String MERGE_PATCH = "application/merge-patch+json";
    public static final String APPLY_PATCH = "application/apply-patch+yaml";

    private final HttpClient http;
    private final String method;
    private final URI uri;
    private final HttpRequest.Builder builder;
    private @Nullable Duration timeout;
    private @Nullable BodyPublisher body;

    RestRequest(
            HttpClient http,
            String method,
            URI uri,
            List<Map.Entry<String, String>> headers,
            @Nullable Duration timeout) {
        this.http = http;
        this.method = method;
        this.uri = uri;
        this.builder = HttpRequest.newBuilder(uri);
        this.timeout = timeout;
        headers.forEach(header -> builder.header(header.getKey(), header.getValue()));
    }

    public URI uri() {
        return uri;
    }

    public RestRequest body(String contentType, byte[] content) {
        builder.setHeader("Content-Type", contentType);
        body = BodyPublishers.ofByteArray(content);
        return this;
    }

    public RestRequest body(String contentType, String content) {
        return body(contentType, content.getBytes(StandardCharsets.UTF_8));
    }

    public RestRequest body(String contentType, JsonNode content) {
        return body(contentType, Json.write(content));
    }

    /** Sends a file of any size as the body, without a content type. */
    public RestRequest body(Path file) throws FileNotFoundException {
        body = BodyPublishers.ofFile(file);
        return this;
    }

    public RestRequest accept(String mediaType) {
        builder.setHeader("Accept", mediaType);
        return this;
    }

    /** Replaces the client's response timeout. */
    public RestRequest timeout(Duration responseTimeout) {
        timeout = responseTimeout;
        return this;
    }

    /** Waits for the response as long as it takes. */
    public RestRequest withoutTimeout() {
        timeout = null;
        return this;
    }

    /**
     * Waits for the whole response.
     *
     * @throws ConnectException if nothing listens there
     * @throws IOException if there is no response for another reason, or the thread is interrupted, which it stays
     */
    public RestResponse send() throws IOException {
        try {
            return sendInterruptibly();
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Works like {@link #send}, for callers that must tell an interrupt from a server that does not respond. */
    public RestResponse sendInterruptibly() throws IOException, InterruptedException {
        return RestResponse.of(exchange(BodyHandlers.ofByteArray()));
    }

    /** Returns at once. Cancelling the result aborts the request. */
    public CompletableFuture<RestResponse> sendAsync() {
        return http.sendAsync(build(), BodyHandlers.ofByteArray()).thenApply(RestResponse::of);
    }

    /** Works like {@link #send}, but waits only for the headers. Closing the body ends the request. */
    public HttpResponse<InputStream> stream() throws IOException {
        try {
            return streamInterruptibly();
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Works like {@link #stream}, for callers that must tell an interrupt from a server that does not respond. */
    public HttpResponse<InputStream> streamInterruptibly() throws IOException, InterruptedException {
        return exchange(BodyHandlers.ofInputStream());
    }

    /** Opens a WebSocket with this request's address and headers. */
    public CompletableFuture<WebSocket> webSocket(String protocol, WebSocket.Listener listener) {
        WebSocket.Builder socket = http.newWebSocketBuilder().subprotocols(protocol);
        builder.build().headers().map().forEach((name, values) -> values.forEach(value -> socket.header(name, value)));
        Optional.ofNullable(timeout).ifPresent(socket::connectTimeout);
        return socket.buildAsync(URI.create(uri.toString().replaceFirst("^http", "ws")), listener);
    }

    private <T> HttpResponse<T> exchange(BodyHandler<T> handler) throws IOException, InterruptedException {
        try {
            return http.send(build(), handler);
        } catch (ConnectException e) { // the JDK's has no message
            ConnectException named = new ConnectException("nothing answers at " + uri.getAuthority());
            named.initCause(e);
            throw named;
        }
    }

    private IOException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new IOException("interrupted during the request to " + uri, cause);
    }

    private HttpRequest build() {
        HttpRequest.Builder request = timeout == null ? builder : builder.copy().timeout(timeout);
        if (body != null) {
            return request.method(method, body).build();
        }
        return switch (method) {
            case "GET" -> request.GET().build();
            case "DELETE" -> request.DELETE().build();
            default -> request.method(method, BodyPublishers.noBody()).build();
        };
    }
}
