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

    /** Returns true when the process has ended or could not start, and false if containerd cannot be asked. */
    boolean await(String containerId, ProcessFifos process) throws InterruptedException {
        WaitRequest request = WaitRequest.newBuilder()
                .setContainerId(containerId)
                .setExecId(process.id().equals(containerId) ? "" : process.id())
                .build();
        for (Duration pause = RETRY; process.exist(); pause = longer(pause)) {
            Status.Code answer = ask(request, process);
            // The pipes are created before the shim knows the process.
            if (answer != Status.Code.NOT_FOUND) {
                return answer == Status.Code.OK;
            }
            Thread.sleep(pause);
        }
        return true;
    }

    /** The next pause of a repeated attempt. */
    static Duration longer(Duration pause) {
        Duration doubled = pause.multipliedBy(2);
        return doubled.compareTo(MAX_RETRY) < 0 ? doubled : MAX_RETRY;
    }

    private Status.Code ask(WaitRequest request, ProcessFifos process) throws InterruptedException {
        Future<?> exit = tasks.wait(request);
        try {
            while (process.exist()) {
                try {
                    exit.get(1, TimeUnit.SECONDS);
                    return Status.Code.OK;
                } catch (TimeoutException stillRuns) {
                    // The shim never answers for a process that could not start, but its pipes are removed.
                }
            }
            return Status.Code.OK;
        } catch (ExecutionException e) {
            return Status.fromThrowable(e).getCode();
        } finally {
            exit.cancel(true);
        }
    }
}
