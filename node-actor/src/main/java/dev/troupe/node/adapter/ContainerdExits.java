package dev.troupe.node.adapter;

import dev.troupe.node.adapter.containerd.TasksGrpc;
import dev.troupe.node.adapter.containerd.WaitRequest;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for the end of single processes, which CRI cannot do. */
final class ContainerdExits {
    private static final Duration RETRY = Duration.ofMillis(5);
    private static final Duration MAX_RETRY = Duration.ofSeconds(1);

    private final TasksGrpc.TasksFutureStub tasks;

    ContainerdExits(UnixSocketChannel channel) {
        tasks = TasksGrpc.newFutureStub(channel.grpc()).withInterceptors(ContainerdEvents.inCriNamespace());
    }

    /** Returns when the process has ended or could not start, or when containerd cannot be asked. */
    void await(String containerId, ProcessFifos process) throws InterruptedException {
        WaitRequest request = WaitRequest.newBuilder()
                .setContainerId(containerId)
                .setExecId(process.id().equals(containerId) ? "" : process.id())
                .build();
        Duration pause = RETRY;
        while (process.exist() && !awaitIfKnown(request, process)) {
            Thread.sleep(pause);
            pause = longer(pause);
        }
    }

    /** The next pause of a repeated attempt. */
    static Duration longer(Duration pause) {
        Duration doubled = pause.multipliedBy(2);
        return doubled.compareTo(MAX_RETRY) < 0 ? doubled : MAX_RETRY;
    }

    /** Returns false if the shim does not know the process yet, whose pipes are created first. */
    private boolean awaitIfKnown(WaitRequest request, ProcessFifos process) throws InterruptedException {
        Future<?> exit = tasks.wait(request);
        try {
            while (process.exist()) {
                try {
                    exit.get(1, TimeUnit.SECONDS);
                    return true;
                } catch (TimeoutException stillRuns) {
                    // The shim never answers for a process that could not start, but its pipes are removed.
                }
            }
            return true;
        } catch (ExecutionException e) {
            return Status.fromThrowable(e).getCode() != Status.Code.NOT_FOUND;
        } finally {
            exit.cancel(true);
        }
    }
}
