package dev.troupe.service.allocator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.resource.plan.AllocationRequest;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.RecordedEvents;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class ServiceAllocatorTest {
    private static final AllocationRequest ANY_ADDRESS = new AllocationRequest("cluster-ips", "/spec/clusterIP", "");
    private static final AllocationRequest ANY_PORT = new AllocationRequest("node-ports", "/spec/ports/0/nodePort", "");

    private final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
    private final ServiceAllocator allocator = new ServiceAllocator(
            ClusterIpRange.parse("10.96.0.0/28"),
            NodePortRange.parse("30000-30003"),
            new Controller.Context(cluster, cluster, new RecordedEvents(), InstantSource.system()),
            new Random(1));

    private static ResourceKey service(String name) {
        return new ResourceKey("services", "default", name);
    }

    private Map<String, String> allocate(String name, boolean dryRun, AllocationRequest... wanted) {
        return allocator
                .allocate(service(name), List.of(wanted), dryRun)
                .toCompletableFuture()
                .join();
    }

    @Test
    void givesNothingTwice() {
        Set<String> addresses = new HashSet<>();
        for (int i = 0; i < 14; i++) {
            addresses.add(allocate("s" + i, false, ANY_ADDRESS).get("/spec/clusterIP"));
        }
        assertThat(addresses).hasSize(14).doesNotContain("10.96.0.0", "10.96.0.15");
        assertThatThrownBy(() -> allocate("late", false, ANY_ADDRESS))
                .isInstanceOf(CompletionException.class)
                .hasMessageContaining("range is full");
        Set<String> ports = new HashSet<>();
        for (int i = 0; i < 4; i++) {
            ports.add(allocate("s" + i, false, ANY_PORT).get("/spec/ports/0/nodePort"));
        }
        assertThat(ports).containsExactlyInAnyOrder("30000", "30001", "30002", "30003");
        assertThatThrownBy(() -> allocate("late", false, ANY_PORT)).hasMessageContaining("range is full");
    }

    @Test
    void refusesInKubernetesWords() {
        AllocationRequest address = new AllocationRequest("cluster-ips", "/spec/clusterIP", "10.96.0.5");
        allocate("first", false, address);
        assertThat(allocate("first", false, address)).containsValue("10.96.0.5");
        assertThatThrownBy(() -> allocate("second", false, address))
                .hasMessageContaining("Service \"second\" is invalid: spec.clusterIPs: Invalid value: [\"10.96.0.5\"]:"
                        + " failed to allocate IP 10.96.0.5: provided IP is already allocated");
        assertThatThrownBy(() ->
                        allocate("second", false, new AllocationRequest("cluster-ips", "/spec/clusterIP", "10.97.0.1")))
                .hasMessageContaining("The range of valid IPs is 10.96.0.0/28");
        AllocationRequest port = new AllocationRequest("node-ports", "/spec/ports/1/nodePort", "30002");
        allocate("first", false, port);
        assertThatThrownBy(() -> allocate("second", false, port))
                .hasMessageContaining(
                        "spec.ports[1].nodePort: Invalid value: 30002: provided port is already allocated");
        assertThatThrownBy(() ->
                        allocate("second", false, new AllocationRequest("node-ports", "/spec/ports/0/nodePort", "80")))
                .hasMessageContaining(
                        "provided port is not in the valid range. The range of valid ports is 30000-30003");
    }

    @Test
    void onlyTheOwnerReleasesItsValues() {
        AllocationRequest address = new AllocationRequest("cluster-ips", "/spec/clusterIP", "10.96.0.5");
        AllocationRequest port = new AllocationRequest("node-ports", "/spec/ports/0/nodePort", "30002");
        allocate("a", false, address, port);
        allocator
                .release(service("b"), List.of(address, port))
                .toCompletableFuture()
                .join();
        assertThatThrownBy(() -> allocate("b", false, address)).hasMessageContaining("already allocated");
        assertThatThrownBy(() -> allocate("b", false, port)).hasMessageContaining("already allocated");
        allocator
                .release(service("a"), List.of(address, port))
                .toCompletableFuture()
                .join();
        assertThat(allocate("b", false, address, port)).containsValues("10.96.0.5", "30002");
    }

    @Test
    void aRefusedAddressLeavesThePortsFree() {
        AllocationRequest address = new AllocationRequest("cluster-ips", "/spec/clusterIP", "10.97.0.1");
        AllocationRequest port = new AllocationRequest("node-ports", "/spec/ports/0/nodePort", "30002");
        assertThatThrownBy(() -> allocate("a", false, address, port)).hasMessageContaining("valid range");
        assertThat(allocate("b", false, port)).containsValue("30002");
    }

    @Test
    void aDryRunTakesNothing() {
        AllocationRequest address = new AllocationRequest("cluster-ips", "/spec/clusterIP", "10.96.0.5");
        AllocationRequest port = new AllocationRequest("node-ports", "/spec/ports/0/nodePort", "30002");
        allocate("a", true, address, port);
        assertThat(allocate("b", false, address, port)).containsValues("10.96.0.5", "30002");
    }

    @Test
    void refusesRangesThatAreNone() {
        assertThatThrownBy(() -> ClusterIpRange.parse("10.96.0.1/28")).hasMessageContaining("10.96.0.1");
        assertThatThrownBy(() -> ClusterIpRange.parse("10.96.0.0")).hasMessageContaining("10.96.0.0");
        assertThatThrownBy(() -> NodePortRange.parse("40000-30000")).hasMessageContaining("40000");
        assertThatThrownBy(() -> NodePortRange.parse("30000")).hasMessageContaining("30000");
    }
}
