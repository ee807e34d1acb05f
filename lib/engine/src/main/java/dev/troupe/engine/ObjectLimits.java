package dev.troupe.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.FieldError;
import dev.troupe.api.FieldValidation;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.codec.ValueCount;
import dev.troupe.api.format.ObjectFormat;
import dev.troupe.protocol.object.StoredObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a finished object that a later reader could not take: another node, the database, or a client of Kubernetes. The
 * object has all that defaults, webhooks and managedFields have added, so the limits of requests say nothing about it.
 *
 * <p>An object that an earlier release has stored beyond a limit can still be written, if it gets no worse.
 */
final class ObjectLimits {
    /** Kubernetes stores 1.5 MiB of protobuf. A message between nodes may hold an object twice, and has 4 MiB. */
    private static final int MAX_BYTES = 1792 * 1024;

    private static final int MAX_VALUES = ValueCount.MAX;

    /** Lists, events and reviews add levels, and the result must still be fit for a request. */
    private static final int MAX_DEPTH = Json.MAX_NESTING_DEPTH - 10;

    /** Jackson, which Java's clients use, refuses keys of over 50,000 bytes, and a character has up to three. */
    private static final int MAX_KEY_LENGTH = 16_000;

    /** The width of the journal's column. */
    private static final int MAX_PATH_LENGTH = 600;

    /** A subresource may exceed the limits of size by this part, so that the largest pod still gets a node and a status. */
    private static final double STATUS_RESERVE = 0.1;

    private static final int SHOWN_LENGTH = 40;

    private final KindDefinition kind;
    private final ObjectFormat format;

    ObjectLimits(KindDefinition kind, ObjectFormat format) {
        this.kind = kind;
        this.format = format;
    }

    /**
     * @param current the object before the write, null for a new one
     * @throws ApiException 413 or 422
     */
    void require(@Nullable StoredObject current, StoredObject next, String subresource) {
        ResourceKey key = next.key();
        if (current == null) {
            requireStorable(key);
        }
        TreeExtent extent = TreeExtent.of(next.view());
        TreeExtent before = TreeExtent.of(current == null ? Json.object() : current.view());
        int bytesBefore = current == null ? 0 : current.body().length;
        requireSize("bytes", next.body().length, bytesBefore, MAX_BYTES, subresource);
        requireSize("values", extent.values(), before.values(), MAX_VALUES, subresource);
        requireShape(key, extent, before);
        if (!kind.isCustom()) {
            requireDecodable(current, next);
        }
    }

    private void requireStorable(ResourceKey key) {
        int room = MAX_PATH_LENGTH - (key.path().length() - key.name().length());
        if (key.name().length() > room) {
            throw invalid(key, "metadata.name", "may not be more than " + room + " characters");
        }
        if (key.name().contains("\0") || key.name().contains("\n")) {
            throw invalid(key, "metadata.name", "may not contain NUL or a line break");
        }
    }

    private static void requireSize(String unit, int size, int before, int limit, String subresource) {
        int reserve = (int) (limit * STATUS_RESERVE);
        boolean isSubresource = !subresource.isEmpty();
        // A large object of an earlier release needs its status too.
        int withStatus = before > limit + 2 * reserve ? 2 * limit : limit + reserve;
        int allowed = isSubresource ? withStatus : limit;
        if (size > Math.max(allowed, before)) {
            throw ApiException.tooLarge("the object would have " + size + " " + unit
                    + " with its defaults and managedFields, and the limit is " + allowed);
        }
    }

    private void requireShape(ResourceKey key, TreeExtent extent, TreeExtent before) {
        if (extent.depth() > Math.max(MAX_DEPTH, before.depth())) {
            throw invalid(
                    key,
                    "<root>",
                    "the object would be nested " + extent.depth()
                            + " levels deep with its managedFields, and the limit is " + MAX_DEPTH);
        }
        String longest = extent.longestKey();
        if (longest.length() > Math.max(MAX_KEY_LENGTH, before.longestKey().length())) {
            throw invalid(
                    key,
                    "<root>",
                    "the key " + shown(longest) + " of the object or its managedFields has " + longest.length()
                            + " characters, and the limit is " + MAX_KEY_LENGTH);
        }
        List<JsonNode> numbers = extent.unfitNumbers();
        if (numbers.size() > before.unfitNumbers().size()) {
            throw invalid(
                    key,
                    "<root>",
                    "the number " + shown(numbers.getLast().toString())
                            + " does not fit a 64-bit float, so clients could not decode it. Write it as a string");
        }
    }

    /** Troupe's own parts write trees that no decoder has seen, and computed numbers and times can leave their types. */
    private void requireDecodable(@Nullable StoredObject current, StoredObject next) {
        String problem = decodingProblem(next);
        if (problem != null && (current == null || decodingProblem(current) == null)) {
            throw invalid(next.key(), "<root>", "clients could not decode the object: " + problem);
        }
    }

    private @Nullable String decodingProblem(StoredObject object) {
        try {
            format.check((ObjectNode) object.view(), FieldValidation.IGNORE);
            return null;
        } catch (ApiException refusal) {
            return refusal.text();
        }
    }

    private ApiException invalid(ResourceKey key, String field, String detail) {
        FieldError error = new FieldError(FieldError.Type.INVALID, field, null, detail);
        return ApiException.invalid(kind.group(), kind.kind(), key.name(), List.of(error));
    }

    private static String shown(String text) {
        return text.length() <= SHOWN_LENGTH ? text : text.substring(0, SHOWN_LENGTH) + "…";
    }
}
