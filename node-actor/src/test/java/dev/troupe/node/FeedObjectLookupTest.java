package dev.troupe.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import io.fabric8.kubernetes.api.model.Service;
import org.junit.jupiter.api.Test;

class FeedObjectLookupTest {
    private final InMemoryCluster cluster = new InMemoryCluster(new ManualClock());
    private final FeedObjectLookup lookup = new FeedObjectLookup(cluster);

    @Test
    void aServiceIsParsedOnceAfterEachChange() {
        cluster.create((ObjectNode) Json.read("""
                {"apiVersion":"v1","kind":"Service","metadata":{"namespace":"shop","name":"web"},
                 "spec":{"clusterIP":"10.96.0.7","ports":[{"name":"http","port":80}]}}"""));
        Service first = lookup.services("shop").getFirst();
        assertThat(first.getMetadata().getName()).isEqualTo("web");
        assertThat(first.getSpec().getClusterIP()).isEqualTo("10.96.0.7");
        assertThat(lookup.service("shop", "web")).isSameAs(first);

        cluster.edit(
                new ResourceKey("services", "shop", "web"),
                tree -> tree.withObject("/spec/ports/0").put("port", 81));
        assertThat(lookup.services("shop")
                        .getFirst()
                        .getSpec()
                        .getPorts()
                        .getFirst()
                        .getPort())
                .isEqualTo(81);
    }
}
