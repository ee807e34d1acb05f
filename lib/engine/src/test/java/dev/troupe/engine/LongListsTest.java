package dev.troupe.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.format.ObjectFormat;
import dev.troupe.api.format.ObjectFormats;
import dev.troupe.api.schema.Schema;
import dev.troupe.api.validation.ObjectWarnings;
import dev.troupe.api.validation.Validation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fills the lists and maps of every struct of every kind, and finds the rules whose time grows faster than these. */
@Tag("thorough")
class LongListsTest {
    private static final int ITEMS = 1600;

    /** A step to a struct: a field, or the first element of the list in it. */
    private record Step(String field, boolean isList) {}

    private final Set<String> visited = new HashSet<>();
    private final List<String> tooSlow = new ArrayList<>();

    @Test
    void defaultsValidationAndWarningsTakeLinearTime() throws IOException {
        for (Samples.Sample sample : Samples.all()) {
            visit(sample, ObjectFormats.of(sample.kind()).schema(), List.of());
        }
        assertThat(visited).hasSizeGreaterThan(300);
        assertThat(tooSlow).isEmpty();
    }

    private void visit(Samples.Sample sample, Schema struct, List<Step> path) {
        if (!visited.add(struct.name())) {
            return;
        }
        if (struct.properties().values().stream().anyMatch(LongListsTest::isCollection)) {
            measure(sample, struct, path, "different", number -> number);
            measure(sample, struct, path, "equal", _ -> 1);
        }
        struct.properties().forEach((name, field) -> {
            boolean isList = field.type() == Schema.Type.ARRAY;
            Schema inner = isList ? field.items() : field;
            if (inner != null && inner.type() == Schema.Type.OBJECT) {
                List<Step> longer = new ArrayList<>(path);
                longer.add(new Step(name, isList));
                visit(sample, inner, longer);
            }
        });
    }

    private void measure(Samples.Sample sample, Schema struct, List<Step> path, String how, IntUnaryOperator numbers) {
        double growth = Growth.of(ITEMS, count -> {
            ObjectNode object = sample.object().deepCopy();
            fill(at(object, path), struct, count, numbers);
            return () -> check(sample.kind(), object);
        });
        if (growth > Growth.TOLERATED) {
            tooSlow.add("%s %s with %s items: %.0f times"
                    .formatted(sample, path.stream().map(Step::field).toList(), how, growth));
            System.out.println(tooSlow.getLast());
        }
    }

    private static void check(KindDefinition kind, ObjectNode object) {
        ObjectFormat format = ObjectFormats.of(kind);
        format.complete(object);
        Validation.update(kind, object, object);
        Validation.status(kind, object, object);
        ObjectWarnings.create(kind, object);
    }

    private static ObjectNode at(ObjectNode object, List<Step> path) {
        ObjectNode struct = object;
        for (Step step : path) {
            if (step.isList()) {
                ArrayNode list = struct.withArrayProperty(step.field());
                struct = list.isEmpty() ? list.addObject() : (ObjectNode) list.get(0);
            } else {
                struct = Json.child(struct, step.field());
            }
        }
        return struct;
    }

    private static void fill(ObjectNode object, Schema struct, int count, IntUnaryOperator numbers) {
        struct.properties().forEach((name, field) -> {
            Schema items = field.items();
            for (int i = 1; items != null && i <= count; i++) {
                JsonNode item = item(name, items, numbers.applyAsInt(i));
                if (field.type() == Schema.Type.ARRAY) {
                    object.withArrayProperty(name).add(item);
                } else {
                    Json.child(object, name).set("a" + i, item);
                }
            }
        });
    }

    private static JsonNode item(String name, Schema schema, int number) {
        return switch (schema.type()) {
            case OBJECT -> {
                ObjectNode struct = Json.object();
                schema.properties().forEach((field, inner) -> {
                    if (!isCollection(inner) && inner.type() != Schema.Type.OBJECT) {
                        struct.set(field, item(field, inner, number));
                    }
                });
                yield struct;
            }
            case MAP, ANY -> Json.object();
            case ARRAY -> Json.array();
            case INTEGER, NUMBER, INT_OR_STRING -> IntNode.valueOf(number);
            case BOOLEAN -> BooleanNode.FALSE;
            case QUANTITY -> TextNode.valueOf(Integer.toString(number));
            case TIME, MICRO_TIME -> TextNode.valueOf(Decisions.NOW.toString());
            case STRING, BYTES ->
                TextNode.valueOf(
                        name.equals("addresses")
                                ? "10.%d.%d.0/24".formatted(number / 256, number % 256)
                                : "a" + number);
        };
    }

    private static boolean isCollection(Schema field) {
        return field.type() == Schema.Type.ARRAY || field.type() == Schema.Type.MAP;
    }
}
