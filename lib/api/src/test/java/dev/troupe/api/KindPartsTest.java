package dev.troupe.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KindPartsTest {
    private static final String HERE = KindPartsTest.class.getName() + "$";

    private final KindParts<Part> parts = new KindParts<>(Part.class, Duration.ofSeconds(3), "offered");

    interface Part {}

    record Plain(String text, Duration duration) implements Part {
        static final Plain CONSTANT = new Plain("constant", Duration.ZERO);

        static Plain factory(String text) {
            return new Plain(text, Duration.ZERO);
        }
    }

    record Demanding(Thread thread) implements Part {}

    record Ambiguous(String text) implements Part {
        Ambiguous(Duration duration) {
            this(duration.toString());
        }
    }

    record Other() {}

    @Test
    void makesEachPartOnceWithItsDependencies() {
        assertThat(parts.get(HERE + "Plain"))
                .isEqualTo(new Plain("offered", Duration.ofSeconds(3)))
                .isSameAs(parts.get(HERE + "Plain"));
    }

    @Test
    void findsConstantsAndFactories() {
        assertThat(parts.get(HERE + "Plain#CONSTANT")).isSameAs(Plain.CONSTANT);
        assertThat(parts.get(HERE + "Plain#factory")).isEqualTo(new Plain("offered", Duration.ZERO));
    }

    @ParameterizedTest
    @CsvSource({
        "Plane, ClassNotFoundException",
        "Plain#KONSTANT, NoSuchFieldException",
        "Plain#text, it has no static method text",
        "Demanding, nothing provides its parameter of the type java.lang.Thread",
        "Ambiguous, NoSuchMethodException",
        "Other, ClassCastException"
    })
    void saysWhyANameIsUnusable(String name, String why) {
        assertThatThrownBy(() -> parts.get(HERE + name))
                .hasMessageContaining("names " + HERE + name + ", which is no usable Part")
                .hasMessageContaining(why);
    }

    @Test
    void aFunctionMustHaveItsType() {
        MethodType type = MethodType.methodType(void.class, String.class);

        assertThatThrownBy(() -> KindParts.function(HERE + "Plain#factory", type, MethodHandles.lookup()))
                .hasMessageContaining("Plain#factory, which is no usable static method (String)void");
    }
}
