package dev.troupe.workload.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.workload.replicaset.plan.ReplicaSetFacts;
import dev.troupe.workload.revision.plan.Revision;
import java.lang.ref.WeakReference;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StoredTemplateTest {
    private static final String SPEC = "\"spec\":{\"template\":{\"spec\":{\"hostname\":\"a\"}}}";

    @Test
    void aReplicaSetKeepsNoTreeOfItsTemplate() {
        ReplicaSetFacts set = ReplicaSetFacts.of(stored("replicasets.apps", SPEC));

        awaitCollection(new WeakReference<>(set.template().get("spec")));

        assertThat(set.template().at("/spec/hostname").asText()).isEqualTo("a");
    }

    @Test
    void aRevisionKeepsNoTreeOfItsTemplate() {
        Revision revision = Revision.of(stored("controllerrevisions.apps", "\"data\":{" + SPEC + "}"));

        awaitCollection(new WeakReference<>(revision.template().get("spec")));

        assertThat(revision.template().at("/spec/hostname").asText()).isEqualTo("a");
    }

    private static StoredObject stored(String resource, String fields) {
        String text = "{\"apiVersion\":\"apps/v1\",\"kind\":\"Any\",\"metadata\":{\"name\":\"web\"}," + fields + "}";
        return StoredObject.of(new ResourceKey(resource, "shop", "web"), (ObjectNode) Json.read(text));
    }

    private static void awaitCollection(WeakReference<JsonNode> tree) {
        await().atMost(Duration.ofSeconds(30)).until(() -> {
            System.gc();
            return tree.get() == null;
        });
    }
}
