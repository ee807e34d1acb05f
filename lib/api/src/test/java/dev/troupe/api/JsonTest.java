package dev.troupe.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class JsonTest {
    @Test
    void aTreeAsParsedEqualsTheTreeOfItsText() {
        ObjectNode tree = Json.object()
                .put("small", 1L)
                .put("large", 1L << 40)
                .put("short", (short) 3)
                .put("double", 1.5)
                .put("decimal", new BigDecimal("2.50"))
                .put("bytes", new byte[] {1, 2})
                .put("text", "ä\uD83D\uDE00")
                .putNull("nothing");
        tree.putArray("list").add(7L).addObject().put("flag", true);

        assertThat(Json.asParsed(tree)).isEqualTo(Json.read(Json.write(tree))).isNotEqualTo(tree);
    }

    /** The managedFields of each pod have a name that no other object has. */
    @Test
    void newFieldNamesDoNotMakeReadingExpensive() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        int documents = 3000;
        Json.readStored(document(-1));
        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < documents; i++) {
            assertThat(Json.readStored(document(i)).size()).isOne();
        }

        assertThat((threads.getCurrentThreadAllocatedBytes() - before) / documents)
                .isLessThan(16 * 1024);
    }

    @Test
    void readingRefusesInvalidUtf8() {
        byte[] latin1 = "{\"a\":\"ä\"}".getBytes(StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> Json.read(latin1)).isInstanceOf(UncheckedIOException.class);
    }

    @Test
    void readsWhatEarlierReleasesHaveStoredAlsoInsideAList() {
        String object = "{\"%s\":%s1.%se1005%s}"
                .formatted("k".repeat(60_000), "[".repeat(505), "7".repeat(999), "]".repeat(505));
        byte[] list = ("{\"items\":[" + object + "]}").getBytes(StandardCharsets.UTF_8);

        assertThat(Json.readStored(list).path("items").get(0)).isEqualTo(Json.read(object));
    }

    /** Otherwise a few hundred requests with long names would fill the heap for good. */
    @Test
    void keepsNoFieldName() throws IOException {
        byte[] json = document(1);
        try (JsonParser first = Json.requestParser(json);
                JsonParser second = Json.requestParser(json)) {
            first.nextToken();
            second.nextToken();
            assertThat(first.nextFieldName()).isEqualTo("name-1").isNotSameAs(second.nextFieldName());
        }
        assertThat(Json.read(json).fieldNames().next())
                .isNotSameAs(Json.read(json).fieldNames().next());
        assertThat(Json.read("{\"a\":1}").fieldNames().next())
                .isNotSameAs(Json.read("{\"a\":1}").fieldNames().next());
    }

    private static byte[] document(int number) {
        return ("{\"name-" + number + "\":{}}").getBytes(StandardCharsets.UTF_8);
    }
}
