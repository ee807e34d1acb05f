package dev.troupe.pki.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** A server's whole response to one request. */
public final class RestResponse {
    private static final int CREATED = 201;
    private static final int FIRST_REFUSAL = 300;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;

    private final int status;
    private final HttpHeaders headers;
    private final byte[] bytes;
    private final @Nullable SSLSession session;
    private volatile @Nullable JsonNode parsed;

    private RestResponse(HttpResponse<?> response, byte[] bytes) {
        this.status = response.statusCode();
        this.headers = response.headers();
        this.bytes = bytes;
        this.session = response.sslSession().orElse(null);
    }

    static RestResponse of(HttpResponse<byte[]> response) {
        return new RestResponse(response, response.body());
    }

    /** Reads a streamed response to its end, for example a refusal. */
    public static RestResponse read(HttpResponse<InputStream> response) throws IOException {
        try (InputStream body = response.body()) {
            return new RestResponse(response, body.readAllBytes());
        }
    }

    public int status() {
        return status;
    }

    public HttpHeaders headers() {
        return headers;
    }

    /** Returns the body without copying it. */
    public byte[] bytes() {
        return bytes;
    }

    /** Returns the body as UTF-8. */
    public String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /**
     * Returns the body, parsed at the first call; empty if it is not a JSON object.
     *
     * @throws UncheckedIOException if it only begins like one
     */
    public JsonNode body() {
        JsonNode tree = parsed;
        if (tree == null) {
            tree = bytes.length > 0 && bytes[0] == '{' ? Json.read(bytes) : Json.object();
            parsed = tree;
        }
        return tree;
    }

    /** Returns the TLS session, which has the server's certificate, or null without TLS. */
    public @Nullable SSLSession session() {
        return session;
    }

    /** Returns the texts of the {@code Warning} headers. */
    public List<String> warnings() {
        return headers.allValues("Warning").stream()
                .map(RestResponse::warningText)
                .toList();
    }

    /** The text is between quotes, after a code and an agent. */
    private static String warningText(String header) {
        int quote = header.indexOf('"');
        return quote < 0
                ? header
                : header.substring(quote + 1, Math.max(quote + 1, header.lastIndexOf('"')))
                        .replace("\\\"", "\"");
    }

    /** Returns whether the request succeeded. */
    public boolean ok() {
        return status < FIRST_REFUSAL;
    }

    /** Returns whether the request created an object. */
    public boolean created() {
        return status == CREATED;
    }

    /** Returns whether the object does not exist. */
    public boolean missing() {
        return status == NOT_FOUND;
    }

    /** Returns whether the server denied access. */
    public boolean denied() {
        return status == UNAUTHORIZED || status == FORBIDDEN;
    }

    /** Returns the reason why the request was refused. */
    public String message() {
        String message = Json.text(body(), "message");
        return message.isEmpty() ? "the cluster answers " + status : message;
    }

    /**
     * Returns this response, unless it is a refusal.
     *
     * @param subject the subject of the request, for the message
     * @throws IllegalStateException with the reason of the refusal
     */
    public RestResponse orThrow(Object subject) {
        if (!ok()) {
            throw new IllegalStateException(subject + ": " + message());
        }
        return this;
    }
}
