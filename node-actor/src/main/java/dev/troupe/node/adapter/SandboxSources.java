package dev.troupe.node.adapter;

import dev.troupe.node.plan.config.Labels;
import dev.troupe.node.port.ContainerRuntime;
import dev.troupe.node.port.SandboxConfig;
import dev.troupe.node.port.SandboxFilter;
import dev.troupe.node.port.SandboxSummary;
import dev.troupe.protocol.network.SourceFilter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Binds the sandboxes that have {@link Labels#BOUND_ADDRESSES} to their addresses. That happens while the runtime creates the
 * first container, which cannot send anything before it is started.
 */
final class SandboxSources {
    /** After this time a pod starts anyway, and its rules follow. */
    private static final int MAX_WAIT_SECONDS = 30;

    private final ContainerRuntime runtime;
    private final SourceFilter filter;
    private final Map<String, CompletableFuture<Void>> pending = new ConcurrentHashMap<>();

    SandboxSources(ContainerRuntime runtime, SourceFilter filter) {
        this.runtime = runtime;
        this.filter = filter;
    }

    /** Begins to bind a new sandbox, and returns its id. */
    String bind(String sandboxId, SandboxConfig config) {
        if (config.annotations().containsKey(Labels.BOUND_ADDRESSES)) {
            CompletableFuture<Void> bound = filter.bind(sandboxId)
                    .toCompletableFuture()
                    .completeOnTimeout(null, MAX_WAIT_SECONDS, TimeUnit.SECONDS);
            pending.put(sandboxId, bound);
            bound.thenRun(() -> pending.remove(sandboxId));
        }
        return sandboxId;
    }

    /** Completes with a new container's id when its sandbox is bound. */
    CompletionStage<String> whenBound(String sandboxId, String containerId) {
        return pending.getOrDefault(sandboxId, CompletableFuture.completedFuture(null))
                .thenApply(_ -> containerId);
    }

    void release(String sandboxId) {
        filter.release(sandboxId);
    }

    /** Binds the sandboxes that already run. */
    CompletionStage<Void> restore() {
        return runtime.listPodSandboxes(SandboxFilter.ALL).thenCompose(all -> filter.restore(toBind(all)));
    }

    private static List<String> toBind(List<SandboxSummary> sandboxes) {
        return sandboxes.stream()
                .filter(sandbox -> sandbox.ready() && sandbox.annotations().containsKey(Labels.BOUND_ADDRESSES))
                .map(SandboxSummary::id)
                .toList();
    }
}
