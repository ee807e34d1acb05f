package dev.troupe.multijvm.extremes;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.troupe.api.codec.ProtobufEncoder;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;

/** Writes requests and reads responses without the limits of the product's own mapper. */
final class Bodies {
    static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private static final ProtobufEncoder PROTOBUF = new ProtobufEncoder();
    private static final ObjectMapper MAPPER = new ObjectMapper(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(Integer.MAX_VALUE)
                            .maxNameLength(Integer.MAX_VALUE)
                            .maxNumberLength(Integer.MAX_VALUE)
                            .build())
                    .streamWriteConstraints(StreamWriteConstraints.builder()
                            .maxNestingDepth(Integer.MAX_VALUE)
                            .build())
                    .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
                    .build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private Bodies() {}

    @SuppressWarnings("ArrayRecordComponent") // bodies are never compared
    record Body(String contentType, byte[] bytes) {
        static Body of(String contentType, JsonNode tree) {
            return new Body(contentType, text(tree).getBytes(StandardCharsets.UTF_8));
        }
    }

    /** A value that is sent exactly as this text. */
    static JsonNode raw(String json) {
        return NODES.rawValueNode(new RawValue(json));
    }

    static JsonNode read(String json) {
        try {
            return MAPPER.readTree(json);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String text(JsonNode tree) {
        try {
            return MAPPER.writeValueAsString(tree);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Body json(JsonNode tree) {
        return Body.of("application/json", tree);
    }

    /** A whole object in JSON, YAML or protobuf. */
    static Body inAnyFormat(JsonNode object, Random random) {
        return switch (random.nextInt(4)) {
            case 0 -> yaml("application/yaml", object);
            case 1 -> protobufOrJson(object);
            default -> json(object);
        };
    }

    /** The first level has the block style, so that the server cannot read the text as JSON. */
    static Body yaml(String contentType, JsonNode object) {
        StringBuilder yaml = new StringBuilder();
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            yaml.append(text(NODES.textNode(field.getKey())));
            yaml.append(": ").append(text(field.getValue())).append('\n');
        }
        return new Body(contentType, yaml.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Protobuf has no form for custom kinds, or for values that do not fit their field. */
    private static Body protobufOrJson(JsonNode object) {
        Body json = json(object);
        try {
            byte[] encoded = PROTOBUF.encode(json.bytes());
            return encoded == null ? json : new Body(ProtobufEncoder.MEDIA_TYPE, encoded);
        } catch (RuntimeException unfit) {
            return json;
        }
    }
}
