package dev.troupe.api.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class YamlDocumentsTest {
    private static List<JsonNode> read(String text) {
        return YamlDocuments.read(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void readsEveryDocumentWithTheRulesOfRequests() {
        List<JsonNode> documents = read("""
                # a comment first
                mode: 0644
                ---
                ---   # empty
                b: &x [1, yes]
                c: *x
                ...
                ---
                {"d": "e"}
                """);
        assertThat(documents.toString())
                .isEqualTo("[{\"mode\":420}, null, {\"b\":[1,true],\"c\":[1,true]}, {\"d\":\"e\"}]");
        assertThat(read("")).isEmpty();
    }

    @Test
    void tellsWhichDocumentIsWrong() {
        assertThatThrownBy(() -> read("a: 1\n---\nb: 1\nc: [\n"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("document 2: yaml: line ");
        assertThatThrownBy(() -> read("a: 1\n---\nb: 1\nb: 2\n"))
                .hasMessage("document 2: yaml: line 4: key \"b\" already set in map");
    }

    /** Anchors end with their document. */
    @Test
    void documentsShareNoAnchors() {
        assertThatThrownBy(() -> read("a: &x 1\n---\nb: *x\n"))
                .hasMessage("document 2: yaml: line 3: unknown anchor 'x' referenced");
    }
}
