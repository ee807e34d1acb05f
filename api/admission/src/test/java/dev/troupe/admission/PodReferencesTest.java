package dev.troupe.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import java.time.InstantSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PodReferencesTest {
    private final InstantSource clock = InstantSource.system();
    private final InMemoryCluster cluster = new InMemoryCluster(clock);
    private final AdmissionChain client = TestChain.before(cluster, clock);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            node.k8s.io/v1       | RuntimeClass   | runtimeClassName   | {"handler":"h","overhead":{"podFixed":{"cpu":"7"}}} | /overhead/cpu
            scheduling.k8s.io/v1 | PriorityClass  | priorityClassName  | {"value":7}                                         | /priority
            v1                   | ServiceAccount | serviceAccountName | {"metadata":{"namespace":"new"},"imagePullSecrets":[{"name":"7"}]} | /imagePullSecrets/0/name
            v1                   | ServiceAccount | serviceAccount     | {"metadata":{"namespace":"new"},"imagePullSecrets":[{"name":"7"}]} | /imagePullSecrets/0/name
            """)
    void aPodGetsTheFieldsOfAnObjectThatThisNodeHasNotReceivedYet(
            String version, String kind, String reference, String fields, String filled) {
        cluster.create(object("v1", "Namespace", "{}"));
        cluster.holdFeed();
        cluster.create(object(version, kind, fields));
        ObjectNode pod = object("v1", "Pod", """
                {"metadata":{"namespace":"new"},"spec":{"%s":"new","containers":[{"name":"c","image":"i"}]}}
                """.formatted(reference));

        var written = client.write(
                new WriteRequest.Create(Builders.key(pod), pod, WriteOptions.internal("test", clock.instant())));
        cluster.releaseFeed();

        assertThat(written.toCompletableFuture()
                        .join()
                        .object()
                        .view()
                        .at("/spec" + filled)
                        .asText())
                .isEqualTo("7");
    }

    private static ObjectNode object(String version, String kind, String fields) {
        ObjectNode object = (ObjectNode) Json.read(fields);
        Json.child(object, "metadata").put("name", "new");
        return object.put("apiVersion", version).put("kind", kind);
    }
}
