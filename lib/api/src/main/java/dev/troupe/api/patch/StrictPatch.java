package dev.troupe.api.patch;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import dev.troupe.api.LoneSurrogates;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Strict validation of a patch's text, for errors that its result does not show: duplicate fields, of which the last
 * one is used.
 */
public final class StrictPatch {
    /** The maximum number of reported errors. */
    private static final int MAX_PROBLEMS = 100;

    private static final Set<String> OPERATION_FIELDS = Set.of("op", "path", "from", "value");

    private final JsonParser in;
    private final boolean operations;
    private final List<String> place = new ArrayList<>();
    private final Set<String> problems = new LinkedHashSet<>();

    private StrictPatch(JsonParser in, boolean operations) {
        this.in = in;
        this.operations = operations;
    }

    /** The errors in a merge or strategic merge patch, as {@code duplicate field "spec.replicas"}. */
    public static List<String> ofObject(byte[] patch) {
        return of(patch, false);
    }

    /** Returns the same findings for a JSON patch, whose operations may also have unknown fields. */
    public static List<String> ofOperations(byte[] patch) {
        return of(patch, true).stream().map(text -> "json patch " + text).toList();
    }

    private static List<String> of(byte[] patch, boolean operations) {
        try (JsonParser in = Json.requestParser(LoneSurrogates.replaced(patch))) {
            StrictPatch reading = new StrictPatch(in, operations);
            in.nextToken();
            reading.value();
            return List.copyOf(reading.problems);
        } catch (IOException e) {
            // Applying the patch reports the error.
            return List.of();
        }
    }

    /** 422 for a patch that is refused because of these errors in its text or result. */
    public static ApiException refusal(byte[] patch, List<String> problems) {
        String text =
                TextNode.valueOf(new String(patch, StandardCharsets.UTF_8)).toString();
        String why = "strict decoding error: " + String.join(", ", problems);
        return ApiException.invalid("", "", "", List.of(FieldError.invalid("patch", text, why)));
    }

    private void value() throws IOException {
        switch (in.currentToken()) {
            case START_OBJECT -> object();
            case START_ARRAY -> {
                for (int i = 0; in.nextToken() != JsonToken.END_ARRAY; i++) {
                    place.add("[" + i + "]");
                    value();
                    place.removeLast();
                }
            }
            case null, default -> {}
        }
    }

    private void object() throws IOException {
        Set<String> seen = new HashSet<>();
        boolean operation = operations && place.size() == 1;
        for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
            place.add(name);
            if (!seen.add(name)) {
                reportProblem("duplicate field");
            } else if (operation && !OPERATION_FIELDS.contains(name)) {
                reportProblem("unknown field");
            }
            in.nextToken();
            value();
            place.removeLast();
        }
    }

    private void reportProblem(String what) {
        if (problems.size() < MAX_PROBLEMS) {
            String path = String.join(".", place).replace(".[", "[");
            problems.add(what + " " + TextNode.valueOf(path));
        }
    }
}
