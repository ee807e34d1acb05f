package dev.troupe.nodeprocess;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import org.junit.jupiter.api.Test;

/** The generations and marks of deletion that the rules of each kind set, as in Kubernetes. Texts use ' for ". */
final class MetadataOfWritesTest {
    private static final String CONTAINERS = "'spec':{'containers':[{'name':'c','image':'i'}]}";

    private final InMemoryCluster cluster = new InMemoryCluster(new ManualClock());
    private final WriteOptions options = WriteOptions.internal("test", ManualClock.START);

    private static ObjectNode tree(String text) {
        return (ObjectNode) Json.read(text.replace('\'', '"'));
    }

    private StoredObject create(String resource, String text) {
        ObjectNode object = tree(text);
        JsonNode metadata = object.path("metadata");
        ResourceKey key = new ResourceKey(resource, Json.text(metadata, "namespace"), Json.text(metadata, "name"));
        return cluster.write(new WriteRequest.Create(key, object, options))
                .toCompletableFuture()
                .join()
                .object();
    }

    private JsonNode metadata(WriteRequest request, StoredObject before) {
        cluster.restore(before);
        return cluster.write(request)
                .toCompletableFuture()
                .join()
                .object()
                .tree()
                .path("metadata");
    }

    private JsonNode deleted(StoredObject object) {
        JsonNode metadata = metadata(new WriteRequest.Delete(object.key(), null, null, null, null, options), object);
        assertThat(metadata.has("deletionTimestamp")).isTrue();
        return metadata;
    }

    @Test
    void aPodThatGoesAtOnceShowsItsDeletion() {
        JsonNode metadata = deleted(create(
                Resources.PODS,
                "{'apiVersion':'v1','kind':'Pod','metadata':{'namespace':'a','name':'a'}," + CONTAINERS + "}"));
        assertThat(metadata.path("deletionGracePeriodSeconds").asInt(-1)).isZero();
        assertThat(metadata.path("generation").asInt()).isEqualTo(2);
    }

    @Test
    void namespacesAndDefinitionsOnlyGetTheTimeOfTheirDeletion() {
        JsonNode namespace =
                deleted(create(Resources.NAMESPACES, "{'apiVersion':'v1','kind':'Namespace','metadata':{'name':'a'}}"));
        assertThat(namespace.has("deletionGracePeriodSeconds")).isFalse();
        JsonNode definition = deleted(create(Resources.CUSTOM_RESOURCE_DEFINITIONS, """
                {'apiVersion':'apiextensions.k8s.io/v1','kind':'CustomResourceDefinition',
                 'metadata':{'name':'things.example.com'},'spec':{'group':'example.com','scope':'Namespaced',
                 'names':{'plural':'things','kind':'Thing'},
                 'versions':[{'name':'v1','served':true,'storage':true,'schema':{'openAPIV3Schema':{'type':'object'}}}]}}"""));
        assertThat(definition.has("deletionGracePeriodSeconds")).isFalse();
        assertThat(definition.path("generation").asInt()).isEqualTo(1);
    }

    @Test
    void anAnnotationOfADeploymentStartsAGenerationUnlessItComesWithTheStatus() {
        StoredObject deployment = create(Resources.DEPLOYMENTS, """
                {'apiVersion':'apps/v1','kind':'Deployment','metadata':{'namespace':'a','name':'a'},
                 'spec':{'selector':{'matchLabels':{'a':'b'}},'template':{'metadata':{'labels':{'a':'b'}},%s}}}""".formatted(CONTAINERS));
        assertThat(annotated(deployment, "").path("generation").asInt()).isEqualTo(2);
        assertThat(annotated(deployment, "status").path("generation").asInt()).isEqualTo(1);
    }

    private JsonNode annotated(StoredObject object, String subresource) {
        byte[] patch = Json.write(tree("{'metadata':{'annotations':{'a':'b'}}}"));
        JsonNode metadata = metadata(
                new WriteRequest.Patch(object.key(), subresource, WriteRequest.PatchType.MERGE, patch, options),
                object);
        assertThat(metadata.at("/annotations/a").asText()).isEqualTo("b");
        return metadata;
    }
}
