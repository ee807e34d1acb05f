package dev.troupe.node.adapter;

import dev.troupe.node.port.ContainerFilter;
import dev.troupe.node.port.ContainerRuntime;
import dev.troupe.node.port.ContainerState;
import dev.troupe.node.port.ContainerSummary;
import dev.troupe.node.port.RuntimeEvent;
import dev.troupe.node.port.SandboxFilter;
import dev.troupe.node.port.SandboxSummary;
import dev.troupe.protocol.log.FailureLog;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Notices exits by listing, as a kubelet does: CRI's own stream of events is off by default in CRI-O. A list has no exit
 * codes, so the listener is asked to relist whenever something has ended.
 */
final class PolledExits implements ContainerRuntime.Subscription {
    /** Runs a task after a second. */
    static final Executor EACH_SECOND = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);

    private static final FailureLog FAILURES = new FailureLog(LoggerFactory.getLogger(PolledExits.class), "node-agent");

    private final ContainerRuntime runtime;
    private final Consumer<RuntimeEvent> listener;
    private final Executor later;
    private @Nullable Seen before;
    private boolean closed;

    /** The ids of sandboxes and containers. */
    private record Seen(Set<String> running, Set<String> ended) {
        static Seen of(List<SandboxSummary> sandboxes, List<ContainerSummary> containers) {
            Seen seen = new Seen(new HashSet<>(), new HashSet<>());
            sandboxes.forEach(sandbox -> (sandbox.ready() ? seen.running : seen.ended).add(sandbox.id()));
            for (ContainerSummary container : containers) {
                if (container.state() != ContainerState.CREATED) {
                    (container.state() == ContainerState.RUNNING ? seen.running : seen.ended).add(container.id());
                }
            }
            return seen;
        }
    }

    private PolledExits(ContainerRuntime runtime, Consumer<RuntimeEvent> listener, Executor later) {
        this.runtime = runtime;
        this.listener = listener;
        this.later = later;
    }

    /** @param later runs the next listing after a pause */
    static PolledExits subscribe(ContainerRuntime runtime, Consumer<RuntimeEvent> listener, Executor later) {
        PolledExits exits = new PolledExits(runtime, listener, later);
        exits.list();
        return exits;
    }

    private synchronized void list() {
        if (!closed) {
            runtime.listPodSandboxes(SandboxFilter.ALL)
                    .thenCombine(runtime.listContainers(ContainerFilter.ALL), Seen::of)
                    .thenAccept(this::compare)
                    .whenComplete((_, failure) -> again(failure));
        }
    }

    private synchronized void compare(Seen now) {
        Seen known = before;
        before = now;
        // A short-lived container is never seen running, and one that somebody has removed never as ended.
        if (!closed
                && (known == null
                        || !known.ended().containsAll(now.ended())
                        || !now.running().containsAll(known.running()))) {
            listener.accept(new RuntimeEvent.Relist(known == null ? "the runtime answers" : "a container has ended"));
        }
    }

    private synchronized void again(@Nullable Throwable failure) {
        if (failure != null && !closed) {
            before = null;
            FAILURES.warn("list", "the runtime's containers", failure);
        }
        later.execute(this::list);
    }

    @Override
    public synchronized void close() {
        closed = true;
    }
}
