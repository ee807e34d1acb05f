package dev.troupe.api.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.troupe.api.Json;
import dev.troupe.api.schema.FieldSchema;
import dev.troupe.api.schema.TypeSchema;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Objects of any type with every field set, in any order; deeply nested ones have fewer fields. */
final class SampleObjects {
    private static final int MAX_DEPTH = 12;
    private static final int FULL_DEPTH = 4;

    private final Random random;

    SampleObjects(Random random) {
        this.random = random;
    }

    ObjectNode of(TypeSchema type) {
        ObjectNode object = Json.object();
        if (type.carriesTypeMeta()) {
            object.put("apiVersion", type.apiVersion()).put("kind", type.simpleName());
        }
        return object.setAll(fields(type, 0));
    }

    private ObjectNode fields(TypeSchema type, int depth) {
        List<String> names = new ArrayList<>(type.properties().keySet());
        Collections.shuffle(names, random);
        ObjectNode object = Json.object();
        for (String name : names) {
            FieldSchema field = type.field(name);
            boolean typeMeta = type.carriesTypeMeta() && (name.equals("apiVersion") || name.equals("kind"));
            boolean wanted = depth < FULL_DEPTH || depth < MAX_DEPTH && random.nextInt(4) == 0;
            if (field != null && wanted && !typeMeta) {
                object.set(name, value(field, depth + 1));
            }
        }
        return object;
    }

    private JsonNode value(FieldSchema field, int depth) {
        FieldSchema items = field.items();
        TypeSchema target = field.target();
        return switch (field.type()) {
            case OBJECT -> target == null ? Json.object() : fields(target, depth);
            case ARRAY -> {
                var list = Json.array();
                for (int i = 0; items != null && i <= random.nextInt(3); i++) {
                    list.add(value(items, depth + 1));
                }
                yield list;
            }
            case MAP -> {
                ObjectNode map = Json.object();
                for (int i = 0; items != null && i <= random.nextInt(3); i++) {
                    map.set("key " + i + " ü", value(items, depth + 1));
                }
                yield map;
            }
            case STRING -> TextNode.valueOf("text\n\"é€😀\" " + random.nextInt(1000));
            case INTEGER ->
                field.format().equals("int32")
                        ? IntNode.valueOf(random.nextBoolean() ? -1 - random.nextInt(100_000) : Integer.MAX_VALUE)
                        : LongNode.valueOf(random.nextBoolean() ? Long.MIN_VALUE : Long.MAX_VALUE);
            case NUMBER -> DecimalNode.valueOf(new BigDecimal("-0.625"));
            case BOOLEAN -> BooleanNode.TRUE;
            case INT_OR_STRING ->
                random.nextBoolean() ? IntNode.valueOf(random.nextInt(65_536)) : TextNode.valueOf("25%");
            case QUANTITY -> TextNode.valueOf("1500m");
            case TIME -> TextNode.valueOf("2026-12-18T16:46:52Z");
            case MICRO_TIME -> TextNode.valueOf("2026-12-18T16:46:52.000123Z");
            case BYTES -> TextNode.valueOf("AP8B");
            case ANY ->
                SchemaUnion.of(field) != null
                        ? Json.object().put("type", "string")
                        : Json.read("{\"f:metadata\":{\"f:labels\":{\".\":{},\"f:ä\":[1,\"x\"]}}}");
        };
    }
}
