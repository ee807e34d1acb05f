package dev.troupe.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.net.http.HttpHeaders;

/**
 * A server's response to one request.
 *
 * @param body empty if it was not a JSON object
 */
public record ApiAnswer(int status, HttpHeaders headers, JsonNode body) {
    private static final int CREATED = 201;
    private static final int FIRST_REFUSAL = 300;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;

    /** @param body of any content type */
    public static ApiAnswer of(int status, HttpHeaders headers, byte[] body) {
        return new ApiAnswer(status, headers, body.length > 0 && body[0] == '{' ? Json.read(body) : Json.object());
    }

    /** Whether the request succeeded. */
    public boolean ok() {
        return status < FIRST_REFUSAL;
    }

    /** Whether the request created an object. */
    public boolean created() {
        return status == CREATED;
    }

    /** Whether the object does not exist. */
    public boolean missing() {
        return status == NOT_FOUND;
    }

    /** Whether the server denied access. */
    public boolean denied() {
        return status == UNAUTHORIZED || status == FORBIDDEN;
    }

    /** Why it was refused. */
    public String message() {
        String message = Json.text(body, "message");
        return message.isEmpty() ? "the cluster answers " + status : message;
    }

    /**
     * This answer, unless it is a refusal.
     *
     * @param subject of the request, for the message
     * @throws IllegalStateException with the reason of the refusal
     */
    public ApiAnswer orThrow(Object subject) {
        if (!ok()) {
            throw new IllegalStateException(subject + ": " + message());
        }
        return this;
    }
}
