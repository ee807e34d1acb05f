package dev.troupe.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

final class SafeRegexTest {
    @Test
    void refusesWhatWouldStopANode() {
        for (String text : List.of(
                "((a{1000}){1000}){1000}",
                "((a{1000,}[)]){1000,}\\)){1000,}",
                "a{1000}\\Q\\E{1000}\\Q\\E{1000}",
                "a{1000}(?i){1000}(?i){1000}",
                "(?i)[\\x{1c80}]",
                "(?si:\u1c88)",
                "(?i)\\Q\u1c80",
                "(?i)[]\\177-\\x{10ffff}]",
                "a?".repeat(9000),
                "(^){1000}".repeat(5),
                "\\pL".repeat(5000),
                "(".repeat(9000) + ")".repeat(9000))) {
            assertThatThrownBy(() -> SafeRegex.compile(text), text).hasMessageContaining(SafeRegex.REFUSED);
        }
    }

    @Test
    void takesWhatSchemasNeed() {
        for (String text : List.of(
                "^[\\p{L}\\d]{1,1000}$",
                "^([a-z]{1,63}\\.){0,15}[a-z]{1,63}$",
                "(?i)^(CAFÉ|[а-я]+|[[:alpha:]]+)$",
                "(?i)[\\x00-\\x{10ffff}]",
                "[\\x{1c80}a]",
                "a?".repeat(1999))) {
            assertThat(PatternCache.matches("abc", text)).as(text).isTrue();
        }
        assertThat(PatternCache.matches("\u1c80", "(?i)ж|k.")).isFalse();
    }
}
