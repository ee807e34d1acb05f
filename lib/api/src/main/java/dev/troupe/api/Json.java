package dev.troupe.api;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.TSFBuilder;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.LongNode;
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
    /** The maximum nesting depth of documents; Kubernetes objects have far fewer levels. */
    public static final int MAX_NESTING_DEPTH = 500;

    private static final ObjectMapper MAPPER = mapper(JsonFactory.builder());

    /**
     * Jackson keeps all field names in a table, and copies it for each document with a new name. Most stored objects have
     * such names in their managedFields. Without the table it does not report invalid UTF-8, so this is not for requests.
     */
    private static final ObjectMapper STORED =
            mapper(JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES));

    private Json() {}

    private static ObjectMapper mapper(TSFBuilder<?, ?> factory) {
        StreamReadConstraints limits = StreamReadConstraints.builder()
                .maxNestingDepth(MAX_NESTING_DEPTH)
                .build();
        return JsonMapper.builder(factory.streamReadConstraints(limits).build())
                .nodeFactory(CompactNodes.FACTORY)
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .build();
    }

    public static ObjectMapper mapper() {
        return MAPPER;
    }

    public static ObjectNode object() {
        return CompactNodes.FACTORY.objectNode();
    }

    public static ArrayNode array() {
        return CompactNodes.FACTORY.arrayNode();
    }

    /** Returns a parser for the text of a stored object. */
    public static JsonParser storedParser(byte[] json) throws IOException {
        return STORED.createParser(json);
    }

    /** Parses the text of a stored object. */
    public static JsonNode readStored(byte[] json) {
        JsonNode tree = CompactText.read(json);
        return tree != null ? tree : read(STORED, json);
    }

    /** Parses bytes that should be JSON. */
    public static JsonNode read(byte[] json) {
        return read(MAPPER, json);
    }

    private static JsonNode read(ObjectMapper mapper, byte[] json) {
        try {
            return mapper.readTree(json);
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
