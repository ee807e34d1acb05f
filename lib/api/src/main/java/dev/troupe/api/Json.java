package dev.troupe.api;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.tree.CompactNodes;
import dev.troupe.api.tree.CompactText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** JSON trees: the shared mapper and small helper functions. */
public final class Json {
    /** The maximum nesting depth of requests; Kubernetes objects have far fewer levels. */
    public static final int MAX_NESTING_DEPTH = 500;

    private static final StreamReadConstraints REQUEST_LIMITS = StreamReadConstraints.builder()
            .maxNestingDepth(MAX_NESTING_DEPTH)
            .maxNameLength(Integer.MAX_VALUE)
            .build();

    /**
     * These admit every object that any release has stored, also inside a list, an event or a review. They only protect the
     * stack, and against the quadratic cost of long numbers.
     */
    private static final StreamReadConstraints STORED_LIMITS = StreamReadConstraints.builder()
            .maxNestingDepth(StreamWriteConstraints.DEFAULT_MAX_DEPTH)
            .maxNameLength(Integer.MAX_VALUE)
            .maxNumberLength(10_000)
            .build();

    /**
     * Jackson would keep thousands of field names of any length in a table, and copy it for each document with a new name.
     * Users choose these names, so that table could fill the heap.
     */
    private static final ObjectMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                    .streamReadConstraints(STORED_LIMITS)
                    .build())
            .nodeFactory(CompactNodes.FACTORY)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private Json() {}

    public static ObjectMapper mapper() {
        return MAPPER;
    }

    public static ObjectNode object() {
        return CompactNodes.FACTORY.objectNode();
    }

    public static ArrayNode array() {
        return CompactNodes.FACTORY.arrayNode();
    }

    /** Returns a parser for the body of a request, which has stricter limits than {@link #mapper}, and refuses invalid UTF-8. */
    public static JsonParser requestParser(byte[] json) throws IOException {
        return parserOfBytes(json, REQUEST_LIMITS);
    }

    /** Returns a parser with the limits of {@link #mapper}, which refuses invalid UTF-8, and counts offsets in bytes. */
    public static JsonParser byteParser(byte[] json) throws IOException {
        return parserOfBytes(json, STORED_LIMITS);
    }

    /** Jackson parses bytes only with a table of names. That of a new factory ends with the document. */
    private static JsonParser parserOfBytes(byte[] json, StreamReadConstraints limits) throws IOException {
        return JsonFactory.builder()
                .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                .streamReadConstraints(limits)
                .build()
                .setCodec(MAPPER)
                .createParser(json);
    }

    /** Parses the text of a stored object. */
    public static JsonNode readStored(byte[] json) {
        JsonNode tree = CompactText.read(json);
        return tree != null ? tree : read(json);
    }

    /** Parses bytes that should be JSON in UTF-8. */
    public static JsonNode read(byte[] json) {
        try (JsonParser in = byteParser(json)) {
            JsonNode tree = MAPPER.readTree(in);
            return tree == null ? MissingNode.getInstance() : tree;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Parses a text that is known to be JSON, for tests and built-in resources. */
    public static JsonNode read(String json) {
        try {
            return MAPPER.readTree(json);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static byte[] write(JsonNode node) {
        try {
            return MAPPER.writeValueAsBytes(node);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a copy that equals the result of writing and reading the tree. For example, a small long becomes an int. */
    public static JsonNode asParsed(JsonNode tree) {
        if (tree instanceof ObjectNode) {
            ObjectNode copy = object();
            for (Map.Entry<String, JsonNode> field : tree.properties()) {
                copy.set(field.getKey(), asParsed(field.getValue()));
            }
            return copy;
        }
        if (tree instanceof ArrayNode) {
            ArrayNode copy = CompactNodes.FACTORY.arrayNode(tree.size());
            for (int i = 0; i < tree.size(); i++) {
                copy.add(asParsed(tree.get(i)));
            }
            return copy;
        }
        if (tree instanceof LongNode) {
            return tree.canConvertToInt() ? IntNode.valueOf(tree.intValue()) : tree;
        }
        return tree.isTextual() || tree.isInt() || tree.isBoolean() ? tree : read(write(tree));
    }

    /** Returns the object under {@code field}, and creates it if it is absent or null. */
    public static ObjectNode child(ObjectNode parent, String field) {
        return parent.get(field) instanceof ObjectNode existing ? existing : parent.putObject(field);
    }

    /** Returns the text under {@code field}, or an empty string if it is absent. */
    public static String text(JsonNode parent, String field) {
        return parent.path(field).asText("");
    }

    /** Returns the texts of a list, or none if the node is not a list. */
    public static List<String> texts(JsonNode list) {
        List<String> texts = new ArrayList<>();
        list.forEach(item -> texts.add(item.asText()));
        return texts;
    }

    /** Converts a tree to a record or one of fabric8's model classes, for code that reads many fields. */
    public static <T> T as(JsonNode tree, Class<T> type) {
        try {
            return MAPPER.treeToValue(tree, type);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Converts a record or an instance of a model class to a tree. */
    public static ObjectNode toTree(Object value) {
        return MAPPER.valueToTree(value);
    }
}
