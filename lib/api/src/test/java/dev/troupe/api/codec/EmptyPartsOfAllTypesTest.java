package dev.troupe.api.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.schema.EmptyParts;
import dev.troupe.api.schema.Schemas;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random objects of all kinds, from which random fields are missing. */
class EmptyPartsOfAllTypesTest {
    private static final long SEED = 20_261_226;

    static List<String> types() {
        return Kinds.builtIn().all().stream().map(kind -> kind.schema()).toList();
    }

    @ParameterizedTest
    @MethodSource("types")
    void textAndTreeGetTheSamePartsAndLoseThemAgain(String type) {
        Random random = new Random(SEED);
        EmptyParts parts = EmptyParts.of(type);
        for (int round = 0; round < 5; round++) {
            ObjectNode stored = new SampleObjects(random)
                    .of(Objects.requireNonNull(Schemas.builtIn().findType(type)));
            thin(stored, random);
            byte[] text = Json.write(stored);

            ObjectNode shown = parts.add(stored.deepCopy());
            assertThat(parts.gapsIn(text).filled(text)).as("seed %d", SEED).isEqualTo(Json.write(shown));
            assertThat(parts.gapsIn(Json.write(shown)).length()).isZero();

            parts.removeAdded(stored, shown);
            assertThat(shown).as("seed %d", SEED).isEqualTo(stored);
        }
    }

    private static void thin(JsonNode value, Random random) {
        if (value instanceof ObjectNode object) {
            object.properties().removeIf(field -> random.nextInt(4) == 0);
        }
        value.forEach(inner -> thin(inner, random));
    }
}
