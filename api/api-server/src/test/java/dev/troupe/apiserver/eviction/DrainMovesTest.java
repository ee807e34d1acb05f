package dev.troupe.apiserver.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import org.junit.jupiter.api.Test;

/** The eviction of a pod whose local volume moves on a drain. */
final class DrainMovesTest {
    private final ManualClock clock = new ManualClock();
    private final InMemoryCluster cluster = new InMemoryCluster(clock);
    private final WriteOptions options = WriteOptions.internal("test", clock.instant());
    private final ResourceKey node =
            cluster.create(Builders.node("n1").unschedulable()).key();
    private final ResourceKey pod = cluster.create(Builders.pod("shop", "db")
                    .onNode("n1")
                    .ready(clock.instant())
                    .with(tree -> tree.withArray("/spec/volumes")
                            .add(Json.read("{\"name\": \"v\", \"persistentVolumeClaim\": {\"claimName\": \"data\"}}"))))
            .key();

    DrainMovesTest() {
        StoredObject claim = cluster.put((ObjectNode) Json.read("""
                {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "spec": {"volumeName": "pv"}, "metadata": {
                 "namespace": "shop", "name": "data", "annotations": {"local.troupe.dev/move-on-drain": "true"}}}"""));
        cluster.put((ObjectNode) Json.read("""
                {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "pv"}, "spec": {
                 "claimRef": {"uid": "%s"}, "csi": {"driver": "local.troupe.dev"},
                 "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [
                  {"key": "kubernetes.io/hostname", "operator": "In", "values": ["n1"]}]}]}}}}""".formatted(claim.header().uid())));
    }

    /** The refusal; empty if there is none. */
    private String evict(WriteOptions with) {
        ObjectNode eviction = Json.object().put("apiVersion", "policy/v1").put("kind", "Eviction");
        eviction.putObject("metadata").put("name", "db");
        return new EvictionClient(cluster, cluster)
                .write(new WriteRequest.Update(pod, "eviction", eviction, with))
                .handle((_, failure) -> failure == null
                        ? ""
                        : ((ApiException) Failures.cause(failure)).code() + " " + Failures.text(failure))
                .toCompletableFuture()
                .join();
    }

    @Test
    void waitsForTheFirstPass() {
        assertThat(evict(options)).startsWith("429 ").endsWith("starting");
        ResourceKey move =
                cluster.committed(Resources.VOLUME_OPERATIONS).getFirst().key();
        cluster.edit(
                move,
                tree -> tree.putObject("status")
                        .put("phase", "Copying")
                        .put("message", "copying to n2")
                        .put("copiedBytes", 1)
                        .put("totalBytes", 4));
        assertThat(evict(options)).endsWith("moves to another node first: copying to n2 (25%)");
        cluster.edit(move, tree -> tree.putObject("status").put("phase", "Stopping"));
        assertThat(evict(options)).isEmpty();
        assertThat(cluster.existing(pod).header().terminating()).isTrue();
    }

    private void assertMovesNothing(WriteOptions with) {
        assertThat(evict(with)).isEmpty();
        assertThat(cluster.committed(Resources.VOLUME_OPERATIONS)).isEmpty();
    }

    @Test
    void aDryRunMovesNothing() {
        assertMovesNothing(options.asDryRun());
    }

    @Test
    void anEvictionWithoutACordonMovesNothing() {
        cluster.edit(node, tree -> tree.withObject("/spec").remove("unschedulable"));
        assertMovesNothing(options);
    }
}
