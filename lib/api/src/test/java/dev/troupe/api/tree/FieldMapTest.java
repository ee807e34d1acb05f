package dev.troupe.api.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FieldMapTest {
    /** "Aa" and "BB" have the same hash code. */
    private static final List<String> PREFIXES = List.of("Aa", "BB");

    @ParameterizedTest
    @ValueSource(ints = {2, FieldMap.FEW / 2, FieldMap.FEW, 3 * FieldMap.FEW})
    void objectsBehaveAsJacksonsOwn(int names) {
        long seed = Long.getLong("troupe.random.seed", 1);
        Random random = new Random(seed);
        ObjectNode ours = Json.object();
        ObjectNode plain = JsonNodeFactory.instance.objectNode();
        for (int step = 0; step < 3000; step++) {
            Function<ObjectNode, Object> operation = operation(random, names);
            assertThat(operation.apply(ours)).as("seed %d", seed).isEqualTo(operation.apply(plain));
            assertThat(List.copyOf(ours.properties())).as("seed %d", seed).isEqualTo(List.copyOf(plain.properties()));
            assertThat(ours.equals(plain) && plain.equals(ours) && ours.hashCode() == plain.hashCode())
                    .as("seed %d", seed)
                    .isTrue();
            ours = random.nextInt(20) == 0 ? ours.deepCopy() : ours;
        }
    }

    private static Function<ObjectNode, Object> operation(Random random, int names) {
        String name = PREFIXES.get(random.nextInt(2)) + random.nextInt(names);
        JsonNode value = IntNode.valueOf(random.nextInt(40));
        return switch (random.nextInt(12)) {
            case 0 -> object -> String.valueOf(object.remove(name));
            case 1 ->
                object -> object.properties().removeIf(field -> field.getValue().equals(value));
            case 2 -> object -> object.path(name);
            case 3 -> object -> String.valueOf(object.putIfAbsent(name, value));
            case 4 -> object -> object.propertyStream().findFirst().map(field -> field.setValue(value));
            case 5 -> random.nextInt(100) == 0 ? object -> object.retain(name).size() : ObjectNode::size;
            default -> object -> String.valueOf(object.replace(name, value));
        };
    }

    @ParameterizedTest
    @ValueSource(ints = {0, FieldMap.FEW})
    void aCopySharesNothingThatCanChange(int furtherFields) {
        ObjectNode original = (ObjectNode) Json.read("{\"a\":{\"b\":[{\"c\":1}]},\"d\":2}");
        for (int i = 0; i < furtherFields; i++) {
            original.put("field" + i, i);
        }
        String before = original.toString();

        ObjectNode copy = original.deepCopy();
        copy.put("d", 3).withObject("/a/b/0").put("c", 4);

        assertThat(original).hasToString(before);
        assertThat(copy.at("/a/b/0/c").asInt()).isEqualTo(4);
    }

    @Test
    void anIteratorNoticesThatFieldsHaveMoved() {
        ObjectNode object = Json.object().put("a", 1).put("b", 2).put("c", 3);

        assertThatThrownBy(() -> object.fieldNames().forEachRemaining(object::remove))
                .isInstanceOf(ConcurrentModificationException.class);
    }
}
