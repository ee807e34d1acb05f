package dev.troupe.httpserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WarningHeaderTest {
    @Test
    void quotesTexts() {
        assertThat(WarningHeader.of(List.of("a \"b\"\n", "c")))
                .containsExactly("299 - \"a \\\"b\\\" \"", "299 - \"c\"");
    }

    @Test
    void allTogetherHaveALimit() {
        assertThat(WarningHeader.of(List.of("a".repeat(4000)))).containsExactly("299 - \"" + "a".repeat(4000) + '"');
        assertThat(WarningHeader.of(List.of("a".repeat(4000), "b".repeat(97))))
                .containsExactly("299 - \"" + "a".repeat(256) + '"', "299 - \"" + "b".repeat(97) + '"');
        assertThat(WarningHeader.of(Collections.nCopies(100, "c".repeat(300)))).hasSize(16);
    }
}
