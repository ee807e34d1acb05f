package dev.troupe.protocol.object;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.schema.TextGaps;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredObjectTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 9, 10, 4711, 1_000_000_000_000L, Long.MAX_VALUE})
    void insertsTheRevisionIntoTheText(long revision) {
        ObjectNode tree = (ObjectNode) Json.read("""
                {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"data":{"metadata":"{ä"}}""");
        StoredObject object = StoredObject.of(new ResourceKey("configmaps", "default", "a"), tree)
                .at(revision);
        String json = """
                {"apiVersion":"v1","kind":"ConfigMap","metadata":{"resourceVersion":"%d","name":"a"},\
                "data":{"metadata":"{ä"}}""".formatted(revision);
        assertThat(new String(object.json(), StandardCharsets.UTF_8)).isEqualTo(json);

        byte[] target = new byte[object.jsonLength() + 2];
        assertThat(object.copyJson(TextGaps.NONE, target, 1)).isEqualTo(target.length - 1);
        assertThat(new String(target, 1, object.jsonLength(), StandardCharsets.UTF_8))
                .isEqualTo(json);
    }

    @Test
    void theViewIsTheTreeOfTheTextWhateverHappensToItsSource() {
        ObjectNode source = Json.object().put("kind", "Deployment").put("apiVersion", "apps/v1");
        source.putObject("metadata").put("name", "a").put("resourceVersion", "5");
        source.putObject("spec").put("replicas", 3L);
        StoredObject object = StoredObject.of(new ResourceKey("deployments.apps", "default", "a"), source);

        Json.child(source, "spec").put("paused", true);

        assertThat(object.view()).isEqualTo(Json.read(object.body()));
        assertThat(object.apiVersion()).isEqualTo("apps/v1");
        assertThat(object.kind()).isEqualTo("Deployment");
        assertThat(object.mentions("\"replicas\":3")).isTrue();
        assertThat(object.mentions("paused")).isFalse();
    }

    @Test
    void aChangedTreeDoesNotChangeTheViewOfOthers() {
        String text = "{\"apiVersion\":\"v1\",\"kind\":\"Node\",\"metadata\":{\"name\":\"a\"}}";
        StoredObject object = StoredObject.of(ResourceKey.clusterScoped("nodes", "a"), (ObjectNode) Json.read(text));
        JsonNode view = object.view();

        Json.child(object.at(7).tree(), "metadata").put("name", "b");

        assertThat(view).hasToString(text);
        assertThat(object.at(7).view()).hasToString(text);
    }
}
