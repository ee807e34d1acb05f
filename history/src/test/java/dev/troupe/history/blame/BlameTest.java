package dev.troupe.history.blame;

import static dev.troupe.apiserver.WrittenHistory.yaml;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.format.ObjectFormats;
import dev.troupe.apiserver.FakeHistory;
import dev.troupe.apiserver.WrittenHistory;
import dev.troupe.protocol.journal.JournalEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class BlameTest {
    private static final String MAP = "{apiVersion: v1, kind: ConfigMap, metadata: {name: m, namespace: a}, %s}";

    private final FakeHistory history = new FakeHistory();
    private final WrittenHistory past = new WrittenHistory(history);
    private final List<JsonNode> lines = new ArrayList<>();

    private JsonNode blame() {
        List<JournalEntry> rows = history.entries.reversed();
        var kind = Kinds.builtIn().find(rows.getFirst().key().resource());
        Blame blame = new Blame(
                rows.getFirst(), kind == null ? null : ObjectFormats.of(kind).schema());
        int next = 1;
        while (next < rows.size() && blame.take(rows.get(next))) {
            next++;
        }
        blame.lines(line -> lines.add(Json.toTree(line)));
        return Json.toTree(blame.head(10, 3, "", List.of()));
    }

    /** The lines from a field on, as {@code user|text|before}. */
    private String from(String path) {
        return lines.stream()
                .dropWhile(line -> !Json.text(line, "path").equals(path))
                .map(line -> line.path("user").asText("?")
                        + '|'
                        + Json.text(line, "text")
                        + (line.has("before") ? "|" + line.path("before").asText() : "")
                        + '\n')
                .collect(Collectors.joining());
    }

    @Test
    void anObjectWithTooManyLinesIsRefused() {
        past.write(
                "ann",
                Resources.CONFIG_MAPS,
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: m, namespace: a}, data: {k: \"%s\"}}"
                        .formatted("x\\n".repeat(50_000)));
        assertThatThrownBy(this::blame).hasMessageContaining("more than 50000 lines");
    }

    @Test
    void elementsAreFollowedByTheirKeysAndOtherwiseByTheirNeighbors() {
        String pod = "{apiVersion: v1, kind: Pod, metadata: {name: p, namespace: a}, spec: {containers: [%s]}}";
        past.write("ann", Resources.PODS, pod.formatted("{name: web, image: a, args: [-x, --v=1, -z]}"));
        past.write("bob", Resources.PODS, pod.formatted("{name: web, image: b, args: [-x, --v=2, -z]}"));
        past.write(
                "cem",
                Resources.PODS,
                pod.formatted("{name: log, image: a}, {name: web, image: b, args: [-w, -x, --v=2, -z]}"));
        assertThat(blame().at("/created/user").asText()).isEqualTo("ann");
        assertThat(from("spec")).isEqualTo("""
                ann|spec:
                ann|  containers:
                cem|  - image: a
                cem|    name: log
                ann|  - args:
                cem|    - -w
                ann|    - -x
                bob|    - --v=2|--v=1
                ann|    - -z
                bob|    image: b|a
                ann|    name: web
                """);
        assertThat(from("spec.containers[web].image")).startsWith("bob");
    }

    @Test
    void aValueThatCameBackBelongsToWhoBroughtItBack() {
        past.write("ann", Resources.CONFIG_MAPS, MAP.formatted("data: {k: one}"));
        past.write("bob", Resources.CONFIG_MAPS, MAP.formatted("data: {k: two}"));
        past.write("cem", Resources.CONFIG_MAPS, MAP.formatted("data: {k: one}"));
        blame();
        assertThat(from("data")).isEqualTo("ann|data:\ncem|  k: one|two\n");
    }

    @Test
    void eachLineOfAFileHasItsAuthor() {
        past.write("ann", Resources.CONFIG_MAPS, MAP.formatted("data: {f: \"a\\n}\\nb=1\\n}\\n\"}"));
        past.write("bob", Resources.CONFIG_MAPS, MAP.formatted("data: {f: \"a\\n}\\nb=2\\n}\\n\"}"));
        past.write("cem", Resources.CONFIG_MAPS, MAP.formatted("data: {f: \"top\\na\\n}\\nb=2\\n}\\n\"}"));
        blame();
        assertThat(from("data.f"))
                .isEqualTo("ann|  f: |\ncem|    top\nann|    a\nann|    }\nbob|    b=2|b=1\nann|    }\n");
    }

    @Test
    void theLinesAreTheObjectAsYaml() {
        past.write("ann", "widgets.example.com", """
                {apiVersion: example.com/v1, kind: Widget, metadata: {name: w}, spec: {
                  texts: ["", "yes", "1", "1e3", "0x1", "a: b", "a #b", "x:", "-", "100m", " a\\nb", "a\\n\\n", "a\\r\\nb",
                          "a\\n  b\\n\\nc", "a\\n \\n", "2026-01-01", "~"],
                  "on": [[1, [2]], [], {}, null, {a: [{b: {c: 1.5}}], "k: y": "l\\nm\\n"}], flag: true}}""");
        blame();
        ObjectNode read =
                yaml(lines.stream().map(line -> Json.text(line, "text") + '\n').collect(Collectors.joining()));
        assertThat(Json.read(read.toString()))
                .isEqualTo(Json.read(history.entries.getFirst().object().body()));
    }

    @Test
    void aSecretShowsWhoChangedAValueButNoValue() {
        String secret = "{apiVersion: v1, kind: Secret, metadata: {name: s, namespace: a, annotations: {a.b/c: %s}},"
                + " data: {%s}}";
        past.write("ann", Resources.SECRETS, secret.formatted("\"hunter\\nhunter\"", "k: hunter1, tls.key: hunter"));
        past.write("bob", Resources.SECRETS, secret.formatted("\"hunter\\nhunter2\"", "k: hunter2, tls.key: hunter"));
        blame();
        assertThat(lines.toString()).doesNotContain("hunter");
        assertThat(from("metadata.annotations[a.b/c]")).startsWith("bob|    a.b/c: (hidden)|(hidden)\n");
        assertThat(from("data")).isEqualTo("ann|data:\nbob|  k: (hidden)|(hidden)\nann|  tls.key: (hidden)\n");
    }

    @Test
    void anObjectThatWasCreatedAgainOwesNothingToTheEarlierOne() {
        ResourceKey key = past.write("ann", Resources.CONFIG_MAPS, MAP.formatted("data: {k: one}"));
        past.delete("bob", key);
        past.write("cem", Resources.CONFIG_MAPS, MAP.formatted("data: {k: one}"));
        past.delete("dan", key);
        JsonNode head = blame();
        assertThat(head.at("/earlierDeleted/user").asText()).isEqualTo("bob");
        assertThat(head.at("/deleted/user").asText()).isEqualTo("dan");
        assertThat(from("data")).isEqualTo("cem|data:\ncem|  k: one\n");
    }

    @Test
    void nobodyIsBlamedForWhatIsOlderThanTheHistory() {
        past.existed(Resources.CONFIG_MAPS, MAP.formatted("data: {k: one, l: one}"));
        past.write("bob", Resources.CONFIG_MAPS, MAP.formatted("data: {k: two, l: one}"));
        assertThat(blame().at("/searchEnded/reason").asText()).isEqualTo("compacted");
        assertThat(from("data")).isEqualTo("?|data:\nbob|  k: two|one\n?|  l: one\n");
    }

    @Test
    void theSearchEndsAtItsLimit() {
        for (int i = 0; i <= Blame.MAX_ROWS; i++) {
            past.write("ann", Resources.CONFIG_MAPS, MAP.formatted("data: {k: v" + i + ", l: one}"));
        }
        JsonNode head = blame();
        assertThat(head.at("/searchEnded/reason").asText()).isEqualTo("limit");
        assertThat(head.path("changes").asInt()).isEqualTo(Blame.MAX_ROWS);
        assertThat(from("data")).isEqualTo("?|data:\nann|  k: v2000|v1999\n?|  l: one\n");
    }
}
