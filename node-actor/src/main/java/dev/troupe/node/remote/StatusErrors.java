package dev.troupe.node.remote;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.pki.client.RestResponse;
import java.io.UncheckedIOException;

/** Turns a control node's error responses into exceptions. */
final class StatusErrors {
    private StatusErrors() {}

    static ApiException of(RestResponse response) {
        return of(response.status(), response.text());
    }

    static ApiException of(int code, String body) {
        try {
            JsonNode status = Json.read(body);
            if (status.path("kind").asText().equals("Status")) {
                return ApiException.fromStatus(status);
            }
        } catch (UncheckedIOException notJson) {
            // The response does not come from a control node, or that one is stopping.
        }
        return ApiException.unavailable("a control node answers " + code, 1);
    }

    /** The exception for a failed request. */
    static ApiException of(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        return cause instanceof ApiException refusal
                ? refusal
                : ApiException.unavailable("no control node answers: " + Failures.text(cause), 1);
    }
}
