package dev.troupe.httpserver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.troupe.api.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class JsonFormatTest {
    private static final String ITEM = """
            {"text":"größer 😀\\nzwei","digits":"007","yes":"true","none":null,"empty":{},"nothing":[],\
            "numbers":[1,9007199254740993,0.1000000000000000000001]}""";

    /** In chunks that end anywhere, also within a character. */
    private static Answer answer(JsonNode tree) {
        byte[] text = Json.write(tree);
        List<byte[]> chunks = new ArrayList<>();
        for (int at = 0; at < text.length; at += 101) {
            chunks.add(Arrays.copyOfRange(text, at, Math.min(at + 101, text.length)));
        }
        return Answer.json(200, Body.of(chunks));
    }

    private static ObjectNode list(int items) {
        ObjectNode list = Json.object().put("kind", "List");
        ArrayNode all = list.putArray("items");
        for (int i = 0; i < items; i++) {
            all.add(Json.read(ITEM));
        }
        return list;
    }

    @Test
    void aLongListIsIndentedInChunks() throws IOException {
        ObjectNode list = list(3000);

        Body shown = JsonFormat.PRETTY.apply(answer(list)).content();

        assertThat(shown.bytes())
                .isEqualTo(Json.mapper().writerWithDefaultPrettyPrinter().writeValueAsBytes(list));
        assertThat(shown).hasSizeGreaterThan(3).allMatch(chunk -> chunk.length < 200_000);
    }

    @Test
    void yamlHasTheSameValues() throws IOException {
        Answer shown = JsonFormat.YAML.apply(answer(list(3000)));

        assertThat(shown.contentType()).isEqualTo("application/yaml");
        assertThat(new String(shown.body(), UTF_8))
                .startsWith("kind: List\nitems:\n- text: ")
                .contains("- 0.1000000000000000000001\n");
        assertThat(new YAMLMapper().readTree(shown.body()))
                .isEqualTo(new YAMLMapper().readTree(Json.write(list(3000))));
    }
}
