package dev.troupe.resource;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.InMemoryCluster;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class ReplicaReadsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final ResourceKey KEY = new ResourceKey(Resources.CONFIG_MAPS, "default", "a");

    private final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
    private final ReplicaReads reads = new ReplicaReads(cluster, cluster, _ -> true);

    private StoredObject create() {
        return cluster.create((ObjectNode) Json.read("""
                {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a","namespace":"default"}}"""));
    }

    @Test
    void aReadSeesAllEarlierWritesAlthoughTheCopyIsBehind() {
        assertThat(reads.get(KEY)).failsWithin(TIMEOUT).withThrowableThat().withMessageContaining("not found");
        cluster.holdFeed();
        long revision = create().revision();

        CompletionStage<Long> read = reads.get(KEY).thenApply(StoredObject::revision);
        cluster.releaseFeed();

        assertThat(read).succeedsWithin(TIMEOUT).isEqualTo(revision);
    }

    @Test
    void theEntityAnswersIfTheCopyStaysBehind() {
        cluster.holdFeed();
        long revision = create().revision();

        assertThat(reads.get(KEY).thenApply(StoredObject::revision))
                .succeedsWithin(TIMEOUT)
                .isEqualTo(revision);
    }
}
