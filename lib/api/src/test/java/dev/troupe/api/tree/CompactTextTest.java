package dev.troupe.api.tree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CompactTextTest {
    private static final String SAMPLE = """
            {"a":{},"":[],"k:{\\"name\\":\\"x\\"}":[true,false,null,0,-0,-7,2147483647,2147483648,-2147483649],\
            "text":"\\\\ \\/ \\b\\f\\n\\r\\t \\u00e9\\uD83D\\uDE00","a":[[{"long":999999999999999999}],""]}""";

    private final Random random = new Random(Long.getLong("troupe.random.seed", 1));

    private static void assertReadAsByJackson(byte[] text) {
        JsonNode tree = CompactText.read(text);
        assertThat(tree).as(new String(text, UTF_8)).isEqualTo(Json.read(text));
        assertThat(tree).hasToString(Json.read(text).toString());
    }

    @Test
    void readsWhatJacksonReads() {
        assertReadAsByJackson(SAMPLE.getBytes(UTF_8));
        assertReadAsByJackson("{\"größe\":\"日本\\n😀\"}".getBytes(UTF_8));
    }

    @Test
    void readsAnyStringsThatJacksonWrites() {
        for (int round = 0; round < 500; round++) {
            ObjectNode object = Json.object();
            for (int field = random.nextInt(40); field > 0; field--) {
                object.put(randomString(), randomString());
            }
            assertReadAsByJackson(Json.write(object));
        }
    }

    private String randomString() {
        int bound = List.of(0x80, 0x800, 0xd800).get(random.nextInt(3));
        int[] codes = random.ints(random.nextInt(5), 0, bound).toArray();
        return new String(codes, 0, codes.length);
    }

    @Test
    void leavesOtherValidTextsToJackson() {
        String deep = "[".repeat(100) + "]".repeat(100);
        for (String text : List.of("[1.5]", "[1e3]", "[9223372036854775808]", "{\"a\": 1}", "{}\n", deep)) {
            assertThat(CompactText.read(text.getBytes(UTF_8))).as(text).isNull();
            assertThat(Json.readStored(text.getBytes(UTF_8))).isEqualTo(Json.read(text));
        }
    }

    @Test
    void readsNoDamagedTextThatJacksonRefuses() {
        byte[] whole = SAMPLE.getBytes(UTF_8);
        for (int at = 0; at < whole.length; at++) {
            assertThat(CompactText.read(Arrays.copyOf(whole, at))).isNull();
            for (byte other : "{}[]\",:\\-0.eu \n\0".getBytes(UTF_8)) {
                byte[] damaged = whole.clone();
                damaged[at] = other;
                if (CompactText.read(damaged) != null) {
                    assertReadAsByJackson(damaged);
                }
            }
        }
    }
}
