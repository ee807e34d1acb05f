package dev.troupe.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An error response, as in Kubernetes' {@code Status} object. All parts of Troupe use it to refuse a client's request.
 *
 * @see <a href="https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/status/">Status</a>
 */
public final class ApiException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final Cause NO_MAJORITY = new Cause("NoMajority", "most control nodes do not answer", "");

    private final int code;
    private final String reason;
    private final String group;
    private final String kind;
    private final String name;
    private final List<Cause> causes;
    private final int retryAfterSeconds;
    private final String continueToken;
    private final List<String> warnings;

    /** One entry of {@code details.causes}. */
    public record Cause(String reason, String message, String field) {
        private int length() {
            return reason.length() + message.length() + field.length();
        }

        private Cause shortened() {
            return new Cause(reason, MessageBudget.shortened(message), MessageBudget.shortened(field));
        }
    }

    /**
     * @param code the HTTP status
     * @param reason Kubernetes' machine-readable reason, empty for none
     * @param kind the resource or kind for {@code details.kind}, empty for none
     * @param retryAfterSeconds how long a client should wait; 0 for unspecified
     */
    public ApiException(
            int code,
            String reason,
            String message,
            String group,
            String kind,
            String name,
            List<Cause> causes,
            int retryAfterSeconds) {
        this(code, reason, message, group, kind, name, causes, retryAfterSeconds, "", List.of());
    }

    private ApiException(
            int code,
            String reason,
            String message,
            String group,
            String kind,
            String name,
            List<Cause> causes,
            int retryAfterSeconds,
            String continueToken,
            List<String> warnings) {
        super(MessageBudget.shortened(message), null, false, false);
        this.code = code;
        this.reason = reason;
        this.group = group;
        this.kind = kind;
        this.name = name;
        this.causes = MessageBudget.first(causes, Cause::length).stream()
                .map(Cause::shortened)
                .toList();
        this.retryAfterSeconds = retryAfterSeconds;
        this.continueToken = continueToken;
        this.warnings = List.copyOf(MessageBudget.first(warnings));
    }

    private static ApiException of(int code, String reason, String message, ResourceKey key) {
        return new ApiException(
                code, reason, message, groupOf(key.resource()), resourceOf(key.resource()), key.name(), List.of(), 0);
    }

    private static ApiException plain(int code, String reason, String message) {
        return new ApiException(code, reason, message, "", "", "", List.of(), 0);
    }

    public static ApiException notFound(ResourceKey key) {
        return of(404, "NotFound", key.resource() + " \"" + key.name() + "\" not found", key);
    }

    public static ApiException alreadyExists(ResourceKey key) {
        return of(409, "AlreadyExists", key.resource() + " \"" + key.name() + "\" already exists", key);
    }

    /**
     * Creates a 409 Conflict.
     *
     * @param why the sentence after the colon, such as "the object has been modified; please apply …"
     */
    public static ApiException conflict(ResourceKey key, String why) {
        return of(
                409,
                "Conflict",
                "Operation cannot be fulfilled on " + key.resource() + " \"" + key.name() + "\": " + why,
                key);
    }

    /** Creates the error for a server-side apply that conflicts with fields of other managers. */
    public static ApiException applyConflict(String message, List<Cause> causes) {
        return new ApiException(409, "Conflict", message, "", "", "", causes, 0);
    }

    /**
     * Creates a 422 Invalid.
     *
     * @param kind the kind (not the resource), as in Kubernetes' message: {@code Pod}
     */
    public static ApiException invalid(String group, String kind, String name, List<FieldError> all) {
        List<FieldError> errors = MessageBudget.first(all, FieldError::length);
        String list = errors.stream().map(FieldError::message).collect(Collectors.joining(", "));
        String what = group.isEmpty() ? kind : kind + "." + group;
        String text = errors.size() == 1 ? list : "[" + list + "]";
        List<Cause> causes = errors.stream()
                .map(e -> new Cause(e.type().reason(), e.body(), e.field()))
                .toList();
        return new ApiException(
                422, "Invalid", what + " \"" + name + "\" is invalid: " + text, group, kind, name, causes, 0);
    }

    public static ApiException badRequest(String message) {
        return plain(400, "BadRequest", message);
    }

    public static ApiException unauthorized() {
        return unauthorized("Unauthorized");
    }

    public static ApiException unauthorized(String message) {
        return plain(401, "Unauthorized", message);
    }

    public static ApiException forbidden(ResourceKey key, String why) {
        return of(403, "Forbidden", key.resource() + " \"" + key.name() + "\" is forbidden: " + why, key);
    }

    public static ApiException methodNotAllowed(String message) {
        return plain(405, "MethodNotAllowed", message);
    }

    public static ApiException notAcceptable(String message) {
        return plain(406, "NotAcceptable", message);
    }

    /** Creates the error for an unknown path. */
    public static ApiException noSuchPath() {
        return plain(404, "NotFound", "the server could not find the requested resource");
    }

    public static ApiException expired(String message) {
        return plain(410, "Expired", message);
    }

    /**
     * Creates a 410 Expired for a list.
     *
     * @param continueToken a token that lets the client continue at the same position in the latest state
     */
    public static ApiException expired(String message, String continueToken) {
        return new ApiException(410, "Expired", message, "", "", "", List.of(), 0, continueToken, List.of());
    }

    public static ApiException tooLarge(String message) {
        return plain(413, "RequestEntityTooLarge", message);
    }

    public static ApiException unsupportedMediaType(String message) {
        return plain(415, "UnsupportedMediaType", message);
    }

    public static ApiException tooManyRequests(String message, int retryAfterSeconds) {
        return new ApiException(429, "TooManyRequests", message, "", "", "", List.of(), retryAfterSeconds);
    }

    public static ApiException internal(String message) {
        return plain(500, "InternalError", "Internal error occurred: " + message);
    }

    public static ApiException unavailable(String message, int retryAfterSeconds) {
        return new ApiException(503, "ServiceUnavailable", message, "", "", "", List.of(), retryAfterSeconds);
    }

    public static ApiException insufficientStorage(String message) {
        return plain(507, "InsufficientStorage", message);
    }

    /** Creates a 503 for a majority of the control nodes that has been away for longer than an election takes. */
    public static ApiException noMajority(String message) {
        String text = message + ". troupe status shows which control nodes are missing";
        return new ApiException(503, "ServiceUnavailable", text, "", "", "", List.of(NO_MAJORITY), 1);
    }

    /**
     * Returns whether the response has the header {@code Retry-After}, with which kubectl tries ten times before it
     * shows the error.
     */
    public boolean passesSoon() {
        return retryAfterSeconds > 0 && !causes.contains(NO_MAJORITY);
    }

    public static ApiException timeout(String message, int retryAfterSeconds) {
        return new ApiException(504, "Timeout", message, "", "", "", List.of(), retryAfterSeconds);
    }

    public int code() {
        return code;
    }

    public String reason() {
        return reason;
    }

    /** Returns the resource or kind that the error is about, without its group, or an empty string if it is about no object. */
    public String kind() {
        return kind;
    }

    public int retryAfterSeconds() {
        return retryAfterSeconds;
    }

    public List<Cause> causes() {
        return causes;
    }

    /** Returns the texts for the {@code Warning} headers of the response. They are not part of the Status. */
    public List<String> warnings() {
        return warnings;
    }

    /** Returns the same error with warnings that were found before its own. */
    public ApiException withWarnings(List<String> earlier) {
        return earlier.isEmpty()
                ? this
                : new ApiException(
                        code,
                        reason,
                        text(),
                        group,
                        kind,
                        name,
                        causes,
                        retryAfterSeconds,
                        continueToken,
                        Warnings.join(earlier, warnings));
    }

    /** Returns the message, which is never null. */
    public String text() {
        String message = getMessage();
        return message == null ? "" : message;
    }

    /** Returns the {@code v1.Status} object to send. */
    public ObjectNode toStatus() {
        ObjectNode status = Json.object();
        status.put("kind", "Status").put("apiVersion", "v1");
        putUnlessEmpty(status.putObject("metadata"), "continue", continueToken);
        status.put("status", "Failure").put("message", text());
        if (!reason.isEmpty()) {
            status.put("reason", reason);
        }
        ObjectNode details = details();
        if (details != null) {
            status.set("details", details);
        }
        status.put("code", code);
        return status;
    }

    /** Parses the result of {@link #toStatus}; errors are sent between nodes in this format. */
    public static ApiException fromStatus(JsonNode status) {
        JsonNode details = status.path("details");
        List<Cause> causes = new ArrayList<>();
        for (JsonNode cause : details.path("causes")) {
            causes.add(new Cause(Json.text(cause, "reason"), Json.text(cause, "message"), Json.text(cause, "field")));
        }
        return new ApiException(
                status.path("code").asInt(500),
                Json.text(status, "reason"),
                Json.text(status, "message"),
                Json.text(details, "group"),
                Json.text(details, "kind"),
                Json.text(details, "name"),
                causes,
                details.path("retryAfterSeconds").asInt(0));
    }

    private @Nullable ObjectNode details() {
        ObjectNode details = Json.object();
        putUnlessEmpty(details, "name", name);
        putUnlessEmpty(details, "group", group);
        putUnlessEmpty(details, "kind", kind);
        if (!causes.isEmpty()) {
            ArrayNode list = details.putArray("causes");
            for (Cause cause : causes) {
                ObjectNode entry = list.addObject();
                putUnlessEmpty(entry, "reason", cause.reason());
                putUnlessEmpty(entry, "message", cause.message());
                putUnlessEmpty(entry, "field", cause.field());
            }
        }
        if (retryAfterSeconds > 0) {
            details.put("retryAfterSeconds", retryAfterSeconds);
        }
        return details.isEmpty() ? null : details;
    }

    private static void putUnlessEmpty(ObjectNode node, String field, String value) {
        if (!value.isEmpty()) {
            node.put(field, value);
        }
    }

    private static String groupOf(String groupResource) {
        int dot = groupResource.indexOf('.');
        return dot < 0 ? "" : groupResource.substring(dot + 1);
    }

    private static String resourceOf(String groupResource) {
        int dot = groupResource.indexOf('.');
        return dot < 0 ? groupResource : groupResource.substring(0, dot);
    }
}
