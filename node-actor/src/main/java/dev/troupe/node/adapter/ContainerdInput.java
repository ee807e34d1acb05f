package dev.troupe.node.adapter;

import dev.troupe.api.Json;
import dev.troupe.host.libc.Descriptor;
import dev.troupe.node.adapter.ProcessFifos.OutputHold;
import dev.troupe.node.adapter.cri.StatusResponse;
import dev.troupe.node.port.Streams;
import dev.troupe.protocol.node.InputCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the input of a process open until the process ends (ADR 142). containerd closes the input as soon as stdout or stderr has ended, as
 * with {@code sh -c 'cat > file'}. It reads both from named pipes, so the node holds these open for writing.
 */
final class ContainerdInput implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(1);

    private final boolean isContainerd;
    private final Supplier<CompletionStage<StatusResponse>> details;
    private final ContainerdExits exits;
    private final ExecWatch execs = new ExecWatch(this::holdExec);
    private final Set<String> heldContainers = ConcurrentHashMap.newKeySet();
    private volatile @Nullable String stateFolder;

    ContainerdInput(UnixSocketChannel channel, CriDialect dialect, Supplier<CompletionStage<StatusResponse>> details) {
        this.isContainerd = dialect.containerd();
        this.details = details;
        this.exits = new ContainerdExits(channel);
    }

    /** Precedes the request for an exec with input and without a terminal. */
    CompletionStage<InputCheck> expectExec(String containerId) {
        return processes(containerId)
                .thenApply(found ->
                        found.map(processes -> expectExec(containerId, processes)).orElse(InputCheck.NONE));
    }

    private InputCheck expectExec(String containerId, Path processes) {
        // The first call of a native function is slow, and must not happen while the process starts.
        try (Descriptor _ = Descriptor.of(processes)) {
            return execs.expect(containerId, processes);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot watch " + processes + " to keep the command's input open", e);
        }
    }

    private void holdExec(String containerId, Path folder, Runnable onFinished) {
        try {
            Optional<ProcessFifos> process = poll(folder, () -> ProcessFifos.in(folder));
            if (process.isEmpty() || !process.get().hasInput()) {
                return;
            }
            Optional<OutputHold> hold = poll(folder, process.get()::holdOutput);
            if (hold.isPresent()) {
                try (OutputHold _ = hold.get()) {
                    exits.await(containerId, process.get());
                    onFinished.run();
                }
            }
            discardUnreadInput(process.get());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Repeats the attempt until it has a result, or the folder is gone. */
    private static <T> Optional<T> poll(Path folder, Supplier<Optional<T>> attempt) throws InterruptedException {
        Optional<T> result = attempt.get();
        for (Duration pause = POLL; result.isEmpty() && Files.exists(folder); pause = ContainerdExits.longer(pause)) {
            Thread.sleep(pause);
            result = attempt.get();
        }
        return result;
    }

    /** containerd reports no result while it waits to write input, which nobody reads after the process has ended. */
    private static void discardUnreadInput(ProcessFifos process) throws InterruptedException {
        for (Duration pause = POLL; process.exist(); pause = ContainerdExits.longer(pause)) {
            if (process.hasOutputEnded()) {
                process.discardInput();
            }
            Thread.sleep(pause);
        }
    }

    /** Holds the output of a container with input from before its start, because it may close its output before anybody attaches. */
    CompletionStage<Void> start(String containerId, Supplier<CompletionStage<Void>> start) {
        return processes(containerId).exceptionally(_ -> Optional.empty()).thenCompose(processes -> {
            CompletableFuture<Void> started = new CompletableFuture<>();
            processes.ifPresent(found -> holdContainer(containerId, found, started));
            return start.get().whenComplete((_, _) -> started.complete(null));
        });
    }

    /** Holds a container's output again after a restart of the node or of containerd. Fails if it has ended meanwhile. */
    CompletionStage<Void> beforeAttach(String containerId, Streams streams) {
        CompletableFuture<Void> started = CompletableFuture.completedFuture(null);
        if (!streams.stdin() || streams.tty()) {
            return started;
        }
        return processes(containerId).thenAccept(processes -> {
            if (processes.isPresent() && !holdContainer(containerId, processes.get(), started)) {
                throw new IllegalStateException(
                        "the container has closed its stdout or stderr, so containerd would drop the input");
            }
        });
    }

    /** Returns false if the container has an input, and its output cannot be held. */
    private boolean holdContainer(String containerId, Path processes, CompletableFuture<Void> started) {
        Optional<ProcessFifos> process =
                ProcessFifos.ofMainProcess(processes, containerId).filter(ProcessFifos::hasInput);
        if (process.isEmpty() || !heldContainers.add(containerId)) {
            return true;
        }
        Optional<OutputHold> hold = process.get().holdOutput();
        if (hold.isEmpty()) {
            heldContainers.remove(containerId);
            return false;
        }
        Thread.startVirtualThread(() -> {
            try (OutputHold _ = hold.get()) {
                started.join();
                exits.await(containerId, process.get());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                heldContainers.remove(containerId);
            }
        });
        return true;
    }

    /** The folder that has a folder of pipes for each process of the container; empty if the runtime has none. */
    private CompletionStage<Optional<Path>> processes(String containerId) {
        if (!isContainerd) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return stateFolder()
                .thenApplyAsync(
                        state -> Optional.of(Path.of(state, "containers", containerId, "io"))
                                .filter(folder -> folder.isAbsolute() && Files.isDirectory(folder)),
                        Thread::startVirtualThread);
    }

    private CompletionStage<String> stateFolder() {
        String known = stateFolder;
        if (known != null) {
            return CompletableFuture.completedFuture(known);
        }
        return details.get().thenApply(status -> {
            String told = Json.text(Json.read(status.getInfoOrDefault("config", "{}")), "stateDir");
            stateFolder = told;
            return told;
        });
    }

    @Override
    public void close() {
        execs.close();
    }
}
