package dev.troupe.api.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** What the source tells SnakeYAML about tabs, and learns from it about depth. */
final class YamlSourceTest {
    private static JsonNode read(String text) throws DecodingException {
        return YamlTree.read(text.getBytes(StandardCharsets.UTF_8)).root();
    }

    @Test
    void tabsSeparateTokens() throws Exception {
        JsonNode expected = Json.read("{\"a\":\"x\",\"b\":[1,2]}");
        assertThat(read("{\n\t\"a\":\t\"x\",\n\t\"b\": [\n\t\t1,\t2,\n\t],\n}")).isEqualTo(expected);
        assertThat(read("a:\t'x'\t# why\nb: [1,\n\t2]\t\n")).isEqualTo(expected);
    }

    @Test
    void scalarsKeepTheirTabs() throws Exception {
        assertThat(read("- a\tb\n- 'a\tb'\n- \"a\tb\"\n- [a\tb]\n- |\n  a\tb\n  \tc\n"))
                .isEqualTo(Json.read("[\"a\\tb\",\"a\\tb\",\"a\\tb\",[\"a\\tb\"],\"a\\tb\\n\\tc\\n\"]"));
    }

    @Test
    void tabsDoNotIndentBlocksWhateverBracketsTextsContain() {
        assertThatThrownBy(() -> read("a: '['\nb: \"{\"\nc: x[ # {\nd: |\n  [\ne: {}\nf:\n\tg: 1\n"))
                .hasMessageContaining("line 8: found character that cannot start any token");
    }

    @Test
    void refusesMuchDeepTextLongBeforeItsEnd() throws Exception {
        String deep = "[".repeat(400) + "]".repeat(400);
        assertThat(read(deep)).hasSize(1);
        assertThatThrownBy(() -> read("[" + (deep + ",").repeat(100) + "]")).hasMessageContaining("exceeded max depth");
    }
}
