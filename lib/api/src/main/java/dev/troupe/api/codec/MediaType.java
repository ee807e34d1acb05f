package dev.troupe.api.codec;

import dev.troupe.api.ApiException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The supported formats of a body. */
enum MediaType {
    JSON,
    YAML,
    /** YAML in which zeros are significant: a manager that applies {@code false} owns the field. */
    APPLY_YAML,
    PROTOBUF;

    /**
     * From a {@code Content-Type} header.
     *
     * @throws ApiException 415 for other types
     */
    static MediaType of(@Nullable String contentType) {
        if (contentType == null || contentType.isEmpty() || contentType.equals("application/json")) {
            return JSON;
        }
        int parameters = contentType.indexOf(';');
        String name = parameters < 0 ? contentType : contentType.substring(0, parameters);
        return switch (name.strip().toLowerCase(Locale.ROOT)) {
            case "application/json" -> JSON;
            case "application/yaml" -> YAML;
            case "application/apply-patch+yaml" -> APPLY_YAML;
            case "application/vnd.kubernetes.protobuf" -> PROTOBUF;
            default ->
                throw ApiException.unsupportedMediaType(
                        "the body of the request was in an unknown format - accepted "
                                + "media types include: application/json, application/yaml, application/vnd.kubernetes.protobuf");
        };
    }
}
