package dev.troupe.api.patch;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.LoneSurrogates;
import dev.troupe.api.codec.JsonSyntax;
import dev.troupe.api.schema.Schema;
import java.io.IOException;
import java.util.Locale;

/**
 * The three patch formats without field ownership ({@link dev.troupe.api.apply.ServerSideApply} is the fourth). Each
 * method returns a new tree and does not change its target. Any input results in a tree or an ApiException with a 4xx
 * code.
 *
 * <p>The result is not validated with a schema: a patch can insert any value anywhere.
 */
public final class Patches {
    /** A larger patch is refused with 413, as is any request body of that size. */
    public static final int MAX_BYTES = 3 * 1024 * 1024;

    /** A JSON patch with more operations is refused with 413. */
    public static final int MAX_JSON_PATCH_OPERATIONS = 10_000;

    private static final ObjectReader READER =
            Json.mapper().reader().with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private Patches() {}

    /**
     * Applies a JSON patch ({@code application/json-patch+json}, RFC 6902).
     *
     * @throws ApiException 400 if the patch is no list of operations, 422 if an operation cannot be applied or a
     *     {@code test} fails, 413 when it is too large
     */
    public static ObjectNode json(ObjectNode target, byte[] patch) {
        if (!(parse(patch) instanceof ArrayNode operations)) {
            throw notOfType(patch, "jsonpatch.Patch");
        }
        if (operations.size() > MAX_JSON_PATCH_OPERATIONS) {
            throw ApiException.tooLarge("The allowed maximum operations in a JSON patch is " + MAX_JSON_PATCH_OPERATIONS
                    + ", got " + operations.size());
        }
        return new JsonPatch(target.deepCopy()).apply(operations);
    }

    /**
     * Applies a merge patch ({@code application/merge-patch+json}, RFC 7386).
     *
     * @throws ApiException 400 when the patch is no object, 413 when it is too large
     */
    public static ObjectNode merge(ObjectNode target, byte[] patch) {
        return MergePatch.apply(target, object(patch));
    }

    /**
     * Applies a strategic merge patch ({@code application/strategic-merge-patch+json}).
     *
     * @param schema the schema of the target, with the merge rules of its lists
     * @throws ApiException 400 or 422 when the patch is malformed or does not fit the schema, 413 when it is too large
     * @see <a
     *     href="https://github.com/kubernetes/community/blob/master/contributors/devel/sig-api-machinery/strategic-merge-patch.md">
     *     Strategic merge patch</a>
     */
    public static ObjectNode strategic(ObjectNode target, byte[] patch, Schema schema) {
        return StrategicMerge.apply(target, object(patch), schema);
    }

    private static ObjectNode object(byte[] patch) {
        if (parse(patch) instanceof ObjectNode object) {
            return object;
        }
        throw notOfType(patch, "map[string]interface {}");
    }

    private static ApiException notOfType(byte[] patch, String goType) {
        String value =
                parse(patch).getNodeType().name().toLowerCase(Locale.ROOT).replace("boolean", "bool");
        return undecodable("json: cannot unmarshal " + value + " into Go value of type " + goType);
    }

    private static ApiException undecodable(String why) {
        return ApiException.badRequest("error decoding patch: " + why);
    }

    /**
     * The tree of a patch, as the other methods see it.
     *
     * @throws ApiException 400 if it is not JSON, 413 if it is too large
     */
    public static JsonNode parse(byte[] patch) {
        if (patch.length > MAX_BYTES) {
            throw ApiException.tooLarge("Request entity too large: limit is " + MAX_BYTES);
        }
        try (JsonParser in = Json.requestParser(LoneSurrogates.replaced(patch))) {
            JsonNode tree = READER.readTree(in);
            if (tree == null) {
                throw undecodable("unexpected end of JSON input");
            }
            return tree;
        } catch (JsonProcessingException e) {
            String problem = JsonSyntax.explain(patch);
            throw undecodable(problem == null ? e.getOriginalMessage() : problem);
        } catch (IOException e) {
            throw undecodable(Failures.text(e));
        }
    }
}
