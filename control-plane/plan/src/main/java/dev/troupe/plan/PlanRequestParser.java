package dev.troupe.plan;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.protocol.simulation.PlanRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the body of a request field by field, so that a refusal names the field and never quotes a Secret. */
final class PlanRequestParser {
    private static final int MAX_OBJECTS = 2_000;
    private static final Set<String> FIELDS =
            Set.of("objects", "namespace", "fieldManager", "drain", "lose", "holdOtherRollouts");

    /** A parsed value needs up to a hundred bytes, however short its text is. */
    private static final long MAX_TOKENS =
            Math.min(2_000_000, Runtime.getRuntime().maxMemory() / 256);

    private PlanRequestParser() {}

    private static void requireFewTokens(byte[] body) throws IOException {
        try (JsonParser parser = Json.requestParser(body)) {
            for (long tokens = 0; parser.nextToken() != null; tokens++) {
                if (tokens > MAX_TOKENS) {
                    throw ApiException.tooLarge(
                            "a plan on this node takes at most " + MAX_TOKENS + " names and values");
                }
            }
        }
    }

    /** @throws ApiException 400, or 413 */
    static PlanRequest parse(byte[] body) {
        JsonNode request;
        try {
            requireFewTokens(body);
            request = Json.read(body);
        } catch (IOException | UncheckedIOException e) {
            throw ApiException.badRequest("the request is not JSON"); // the cause may quote a Secret
        }
        request.fieldNames().forEachRemaining(field -> {
            if (!FIELDS.contains(field)) {
                throw ApiException.badRequest("unknown field \"" + field + '"');
            }
        });
        List<ObjectNode> objects =
                list(request, "objects").map(PlanRequestParser::object).toList();
        if (objects.size() > MAX_OBJECTS) {
            throw ApiException.tooLarge("a plan takes at most " + MAX_OBJECTS + " objects, not " + objects.size());
        }
        String namespace = Json.text(request, "namespace");
        PlanRequest parsed = new PlanRequest(
                Json.text(request, "fieldManager"),
                objects,
                nodes(request, "drain"),
                nodes(request, "lose"),
                namespace.isEmpty() ? "default" : namespace,
                flag(request, "holdOtherRollouts"));
        if (objects.isEmpty() && parsed.drain().isEmpty() && parsed.lose().isEmpty()) {
            throw ApiException.badRequest("the request must have objects, drain or lose");
        }
        if (parsed.holdOtherRollouts() && !staysInItsNamespace(parsed)) {
            throw ApiException.badRequest("holdOtherRollouts: the request must have only objects of its own namespace");
        }
        return parsed;
    }

    private static boolean staysInItsNamespace(PlanRequest request) {
        return request.drain().isEmpty()
                && request.lose().isEmpty()
                && request.objects().stream()
                        .map(object -> Json.text(object.path("metadata"), "namespace"))
                        .allMatch(namespace -> namespace.isEmpty() || namespace.equals(request.namespace()));
    }

    private static boolean flag(JsonNode request, String field) {
        if (request.hasNonNull(field) && !request.path(field).isBoolean()) {
            throw ApiException.badRequest(field + ": must be true or false");
        }
        return request.path(field).asBoolean();
    }

    private static Stream<JsonNode> list(JsonNode request, String field) {
        if (request.hasNonNull(field) && !request.path(field).isArray()) {
            throw ApiException.badRequest(field + ": must be a list");
        }
        return request.path(field).valueStream();
    }

    private static ObjectNode object(JsonNode item) {
        JsonNode metadata = item.path("metadata");
        if (item instanceof ObjectNode object
                && !Json.text(object, "apiVersion").isEmpty()
                && !Json.text(object, "kind").isEmpty()
                && !(Json.text(metadata, "name") + Json.text(metadata, "generateName")).isEmpty()) {
            return object;
        }
        throw ApiException.badRequest("objects: each must have apiVersion, kind and metadata.name");
    }

    private static List<String> nodes(JsonNode request, String field) {
        List<String> names =
                list(request, field).map(JsonNode::asText).distinct().toList();
        if (names.stream().anyMatch(name -> name.isEmpty() || name.contains("/"))) {
            throw ApiException.badRequest(field + ": must be names of nodes");
        }
        return names;
    }
}
