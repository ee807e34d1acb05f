package dev.troupe.api.patch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.JsonEquality;
import dev.troupe.api.codec.ValueCount;
import org.jspecify.annotations.Nullable;

/**
 * Applies a JSON patch: a list of operations on paths of one tree. It is applied completely or not at all, since it
 * changes a copy that is discarded after an error. As in kube-apiserver, a missing member of an object counts as null,
 * except for its removal, and the root can only be replaced and tested.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc6902">RFC 6902</a>
 */
final class JsonPatch {
    /**
     * The maximum number of nodes for all {@code copy} and {@code move} operations together. Otherwise a patch of a few
     * hundred bytes could double a tree with each operation.
     */
    private static final int MAX_COPIED_NODES = ValueCount.MAX;

    /** The same for the characters of the keys and texts that are copied. Kubernetes has this limit in bytes. */
    private static final int MAX_COPIED_CHARS = Patches.MAX_BYTES;

    private ObjectNode root;
    private int copiedNodes;
    private long copiedChars;

    /**
     * @param root the tree to change, which the caller must not use afterwards
     */
    JsonPatch(ObjectNode root) {
        this.root = root;
    }

    ObjectNode apply(ArrayNode operations) {
        for (JsonNode operation : operations) {
            if (!operation.isObject()) {
                throw ApiException.badRequest("error decoding patch: an operation is an object");
            }
            apply(operation);
        }
        return root;
    }

    private void apply(JsonNode operation) {
        JsonNode value = operation.get("value");
        if (text(operation, "path").isEmpty()) {
            applyToRoot(text(operation, "op"), required(value));
            return;
        }
        PatchPath path = PatchPath.of(text(operation, "path"));
        switch (text(operation, "op")) {
            case "add" -> add(path, required(value));
            case "remove" -> remove(path);
            case "replace" -> replace(path, required(value));
            case "move" -> move(PatchPath.of(text(operation, "from")), path);
            case "copy" -> {
                JsonNode source = get(PatchPath.of(text(operation, "from")));
                charge(source);
                add(path, source.deepCopy());
            }
            case "test" -> test(path, value == null ? NullNode.instance : value);
            default -> throw Unprocessable.patch();
        }
    }

    private void applyToRoot(String operation, JsonNode value) {
        if (operation.equals("replace") && value instanceof ObjectNode object) {
            root = object;
        } else if (!operation.equals("test") || !JsonEquality.same(root, value)) {
            throw Unprocessable.patch();
        }
    }

    private void test(PatchPath path, JsonNode expected) {
        if (!JsonEquality.same(get(path), expected)) {
            throw Unprocessable.patch();
        }
    }

    private static void checkDepth(PatchPath path, JsonNode value) {
        if (path.length() + depth(value, 0) > Json.MAX_NESTING_DEPTH) {
            throw Unprocessable.patch();
        }
    }

    private void add(PatchPath path, JsonNode value) {
        checkDepth(path, value);
        JsonNode parent = parentOf(path);
        if (parent instanceof ObjectNode object) {
            object.set(path.last(), value);
        } else if (parent instanceof ArrayNode array) {
            array.insert(path.insertionIndex(array.size()), value);
        } else {
            throw Unprocessable.patch();
        }
    }

    private void replace(PatchPath path, JsonNode value) {
        checkDepth(path, value);
        JsonNode parent = parentOf(path);
        if (parent instanceof ArrayNode array) {
            array.set(path.index(array.size()), value);
        } else {
            ((ObjectNode) parent).set(path.last(), value);
        }
    }

    private JsonNode remove(PatchPath path) {
        JsonNode parent = parentOf(path);
        JsonNode removed = path.child(parent);
        if (removed == null) {
            throw Unprocessable.patch();
        }
        if (parent instanceof ArrayNode array) {
            array.remove(path.index(array.size()));
        } else {
            ((ObjectNode) parent).remove(path.last());
        }
        return removed;
    }

    private void move(PatchPath from, PatchPath to) {
        JsonNode moved = remove(from);
        charge(moved);
        add(to, moved);
    }

    private JsonNode get(PatchPath path) {
        JsonNode parent = parentOf(path);
        JsonNode value = path.child(parent);
        if (value == null && parent.isArray()) {
            throw Unprocessable.patch();
        }
        return required(value);
    }

    private JsonNode parentOf(PatchPath path) {
        JsonNode parent = path.parent(root);
        if (parent == null) {
            throw Unprocessable.patch();
        }
        return parent;
    }

    private static JsonNode required(@Nullable JsonNode value) {
        // kube-apiserver treats an operation without a value as one with null.
        return value == null ? NullNode.instance : value;
    }

    private static String text(JsonNode operation, String field) {
        JsonNode value = operation.get(field);
        if (value == null) {
            throw Unprocessable.patch();
        }
        if (!value.isTextual()) {
            throw ApiException.badRequest("error decoding patch: " + field + " is a string");
        }
        return value.textValue();
    }

    private void charge(JsonNode node) {
        copiedNodes++;
        copiedChars += node.isTextual() ? node.textValue().length() : 0;
        node.fieldNames().forEachRemaining(name -> copiedChars += name.length());
        if (copiedNodes > MAX_COPIED_NODES || copiedChars > MAX_COPIED_CHARS) {
            throw Unprocessable.patch();
        }
        for (JsonNode child : node) {
            charge(child);
        }
    }

    private static int depth(JsonNode node, int above) {
        int deepest = above;
        for (JsonNode child : node) {
            deepest = Math.max(deepest, depth(child, above + 1));
        }
        return deepest;
    }
}
