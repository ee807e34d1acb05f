package dev.troupe.resource;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.protocol.object.Admission;
import dev.troupe.protocol.object.LargeWork;
import dev.troupe.protocol.object.Renewal;
import dev.troupe.protocol.object.WriteRequest;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Measures the message of a write, which may contain its object several times: before and after admission, for example. */
final class WriteSize {
    /** Artery drops a message above its {@code maximum-frame-size} of 4 MiB. The rest is for the caller and the options. */
    private static final long MAX_BYTES = 4_000_000;

    /** No message with a lower estimate exceeds the maximum. */
    private static final long SAFE_ESTIMATE = MAX_BYTES / 4;

    /** The brackets or quotes of a value, and its comma. */
    private static final int VALUE_BYTES = 3;

    private WriteSize() {}

    /** About as many bytes as it has in JSON. Writes nothing. */
    static long estimate(WriteRequest request) {
        return patchBytes(request) + sum(request, WriteSize::textBytes);
    }

    static boolean isLarge(WriteRequest request) {
        return estimate(request) > LargeWork.BYTES;
    }

    /**
     * The {@link #estimate}, or the exact size if that is near the limit.
     *
     * @throws ApiException 413 if the message could not reach another node
     */
    static long checked(WriteRequest request) {
        long estimate = estimate(request);
        long bytes = estimate < SAFE_ESTIMATE || estimate > MAX_BYTES
                ? estimate
                : patchBytes(request) + sum(request, tree -> Json.write(tree).length);
        if (bytes > MAX_BYTES) {
            throw ApiException.tooLarge("Request entity too large: with the changes of admission, the write has "
                    + bytes + " bytes, and the limit is " + MAX_BYTES);
        }
        return bytes;
    }

    /** The values in its trees. */
    static long values(WriteRequest request) {
        return sum(request, WriteSize::values);
    }

    private static long values(JsonNode tree) {
        long values = 1;
        for (JsonNode child : tree) {
            values += values(child);
        }
        return values;
    }

    private static long patchBytes(WriteRequest request) {
        return request instanceof WriteRequest.Patch patch ? patch.body().length : 0;
    }

    private static long sum(WriteRequest request, ToLongFunction<JsonNode> measure) {
        Admission admission = request.options().admission();
        Renewal renewal = request.options().renewal();
        long own = switch (request) {
            case WriteRequest.Create create -> measured(create.object(), measure) + measured(create.sent(), measure);
            case WriteRequest.Update update -> measured(update.object(), measure);
            case WriteRequest.Patch _, WriteRequest.Delete _ -> 0;
        };
        return own
                + (admission == null ? 0 : measured(admission.object(), measure))
                + (renewal == null ? 0 : measured(renewal.object(), measure));
    }

    private static long measured(@Nullable JsonNode tree, ToLongFunction<JsonNode> measure) {
        return tree == null ? 0 : measure.applyAsLong(tree);
    }

    private static long textBytes(JsonNode tree) {
        long bytes = tree.isTextual() ? VALUE_BYTES + tree.textValue().length() : VALUE_BYTES;
        if (tree.isObject()) {
            for (Map.Entry<String, JsonNode> field : tree.properties()) {
                bytes += field.getKey().length() + textBytes(field.getValue());
            }
        } else {
            for (JsonNode element : tree) {
                bytes += textBytes(element);
            }
        }
        return bytes;
    }
}
