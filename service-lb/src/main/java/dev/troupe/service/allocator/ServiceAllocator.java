package dev.troupe.service.allocator;

import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.resource.plan.AllocationRequest;
import dev.troupe.resource.plan.Allocator;
import dev.troupe.service.strategy.ServiceStrategy;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Allocates and frees cluster IPs and node ports. {@link ServiceAllocationRepairer} frees those that a failure leaves. */
public final class ServiceAllocator implements Allocator {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceAllocator.class);

    private final ClusterIpAllocator addresses;
    private final NodePortAllocator ports;

    public ServiceAllocator(
            ClusterIpRange addresses, NodePortRange ports, Controller.Context context, RandomGenerator random) {
        this.addresses = new ClusterIpAllocator(addresses, context, random);
        this.ports = new NodePortAllocator(ports, context, random);
    }

    @Override
    public CompletionStage<Map<String, String>> allocate(
            ResourceKey owner, List<AllocationRequest> requests, boolean dryRun) {
        CompletionStage<Map<String, String>> all = CompletableFuture.completedFuture(Map.of());
        List<AllocationRequest> portRequests = requests.stream()
                .filter(request -> request.range().equals(ServiceStrategy.NODE_PORTS))
                .toList();
        if (!portRequests.isEmpty()) {
            all = ports.allocate(owner, portRequests, dryRun);
        }
        for (AllocationRequest request : requests) {
            if (request.range().equals(ServiceStrategy.CLUSTER_IPS)) {
                all = all.thenCompose(allocated -> addresses
                        .allocate(owner, request.wanted(), dryRun)
                        .thenApply(address -> with(allocated, request.path(), address))
                        .exceptionallyCompose(failure -> releasePorts(owner, dryRun ? List.of() : allocated.values())
                                .thenCompose(_ -> CompletableFuture.failedFuture(failure))));
            }
        }
        return all;
    }

    @Override
    public CompletionStage<?> release(ResourceKey owner, List<AllocationRequest> values) {
        CompletionStage<?> all = releasePorts(owner, of(ServiceStrategy.NODE_PORTS, values));
        for (String address : of(ServiceStrategy.CLUSTER_IPS, values)) {
            all = all.thenCompose(_ -> logged(addresses.release(owner, address), owner));
        }
        return all;
    }

    private CompletionStage<?> releasePorts(ResourceKey owner, Collection<String> unused) {
        return unused.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : logged(ports.release(owner, unused::contains), owner);
    }

    private static CompletionStage<Boolean> logged(CompletionStage<?> release, ResourceKey owner) {
        return release.handle((_, failure) -> {
            if (failure != null) {
                LOG.warn("cannot free the address or node ports of {}: {}", owner, Failures.text(failure));
            }
            return failure == null;
        });
    }

    private static List<String> of(String range, List<AllocationRequest> values) {
        return values.stream()
                .filter(value -> value.range().equals(range))
                .map(AllocationRequest::wanted)
                .toList();
    }

    private static Map<String, String> with(Map<String, String> allocated, String path, String value) {
        Map<String, String> more = new HashMap<>(allocated);
        more.put(path, value);
        return more;
    }
}
