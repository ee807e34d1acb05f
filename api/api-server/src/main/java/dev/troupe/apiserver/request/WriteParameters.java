package dev.troupe.apiserver.request;

import dev.troupe.api.ApiException;
import dev.troupe.api.FieldError;
import dev.troupe.api.FieldValidation;
import dev.troupe.api.Json;
import dev.troupe.httpserver.Query;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteOptions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The query parameters of all writes: {@code dryRun}, {@code fieldManager}, {@code fieldValidation}, {@code force} and
 * {@code timeout}.
 */
public final class WriteParameters {
    private static final int MAX_MANAGER_BYTES = 128;
    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(34);

    private WriteParameters() {}

    /**
     * Parses the parameters.
     *
     * @param optionsKind the kind in Kubernetes' error messages: {@code CreateOptions}, {@code PatchOptions}, …
     * @param apply whether the write is a server-side apply, which requires a manager and alone permits {@code force}
     * @throws ApiException 422
     */
    public static WriteOptions read(
            Query query, String optionsKind, boolean apply, UserInfo caller, @Nullable String userAgent, Instant now) {
        List<FieldError> errors = new ArrayList<>();
        boolean dryRun = dryRun(query.all("dryRun"), errors);
        String manager = query.text("fieldManager");
        checkManager(manager, errors);
        if (apply && manager.isEmpty()) {
            errors.add(FieldError.required("fieldManager", "is required for apply patch"));
        }
        boolean force = query.flag("force");
        if (!apply && optionsKind.equals("PatchOptions") && query.has("force")) {
            errors.add(FieldError.forbidden("force", "may not be specified for non-apply patch"));
        }
        FieldValidation validation = validation(query.text("fieldValidation"), errors);
        if (!errors.isEmpty()) {
            throw ApiException.invalid("meta.k8s.io", optionsKind, "", errors);
        }
        return new WriteOptions(
                caller,
                dryRun,
                manager.isEmpty() ? managerOf(userAgent) : manager,
                force,
                validation,
                now.plus(timeout(query)));
    }

    /** The client's timeout, limited by the server's. */
    private static Duration timeout(Query query) {
        Duration asked = RequestTimeout.of(query);
        return asked.isPositive() && asked.compareTo(MAX_TIMEOUT) < 0 ? asked : MAX_TIMEOUT;
    }

    /** Adds an error unless every value is {@code All}. */
    static boolean dryRun(List<String> values, List<FieldError> errors) {
        for (String value : values) {
            if (!value.equals("All") && !value.isEmpty()) {
                String shown = Json.mapper().valueToTree(values).toString();
                errors.add(new FieldError(FieldError.Type.NOT_SUPPORTED, "dryRun", shown, "supported values: \"All\""));
                break;
            }
        }
        return values.contains("All");
    }

    private static void checkManager(String manager, List<FieldError> errors) {
        if (manager.isEmpty()) {
            return;
        }
        if (manager.getBytes(StandardCharsets.UTF_8).length > MAX_MANAGER_BYTES) {
            errors.add(
                    new FieldError(FieldError.Type.TOO_LONG, "fieldManager", null, "may not be more than 128 bytes"));
        }
        if (!manager.chars().allMatch(WriteParameters::isPrintable)) {
            errors.add(FieldError.invalid(
                    "fieldManager", '"' + manager + '"', "should only contain printable characters"));
        }
    }

    private static FieldValidation validation(String value, List<FieldError> errors) {
        return switch (value) {
            case "", "Warn" -> FieldValidation.WARN;
            case "Strict" -> FieldValidation.STRICT;
            case "Ignore" -> FieldValidation.IGNORE;
            default -> {
                errors.add(notSupported("fieldValidation", value, "\"\", \"Ignore\", \"Strict\", \"Warn\""));
                yield FieldValidation.WARN;
            }
        };
    }

    static FieldError notSupported(String field, String value, String supported) {
        return new FieldError(
                FieldError.Type.NOT_SUPPORTED, field, '"' + value + '"', "supported values: " + supported);
    }

    /** The name of the program in a user agent, as {@code kubectl} in {@code kubectl/v1.36.1 (linux/amd64)}. */
    private static String managerOf(@Nullable String userAgent) {
        if (userAgent == null) {
            return "unknown";
        }
        int slash = userAgent.indexOf('/');
        int end = slash < 0 ? userAgent.length() : slash;
        // Every write comes here, so this uses no stream.
        StringBuilder printable = new StringBuilder(Math.min(end, MAX_MANAGER_BYTES));
        for (int i = 0; i < end && printable.length() < MAX_MANAGER_BYTES; i++) {
            if (isPrintable(userAgent.charAt(i))) {
                printable.append(userAgent.charAt(i));
            }
        }
        return printable.isEmpty() ? "unknown" : printable.toString();
    }

    private static boolean isPrintable(int c) {
        return c >= ' ' && c < 127;
    }
}
