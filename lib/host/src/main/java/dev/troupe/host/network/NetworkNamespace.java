package dev.troupe.host.network;

import dev.troupe.api.Failures;
import dev.troupe.host.libc.Libc;
import java.io.IOException;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Runs tasks in another network namespace: setns(2) moves the calling thread, and the sockets that it creates. */
public final class NetworkNamespace {
    private static final int O_RDONLY = 0;
    private static final int CLONE_NEWNET = 0x40000000;

    private NetworkNamespace() {}

    /**
     * Runs a task on a thread in the namespace of a process, and waits for it.
     *
     * @throws Exception that of the task; an IOException if the namespace cannot be entered
     */
    public static <T> T call(long pid, Callable<T> work) throws Exception {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread.ofPlatform().daemon().name("namespace-" + pid).start(() -> {
            try {
                enter("/proc/" + pid + "/ns/net");
                result.complete(work.call());
            } catch (Exception e) {
                result.completeExceptionally(e);
            }
        });
        return result.get();
    }

    /** Creates a socket whose connection will begin in the namespace of a file. Any thread can use it. */
    public static Socket socket(Path namespace) throws IOException {
        return create(namespace, () -> SocketChannel.open().socket());
    }

    /** Creates something that belongs to the namespace of a file, such as a socket or a device. Any thread can use it. */
    public static <T> T create(Path namespace, Callable<T> work) throws IOException {
        FutureTask<T> creation = new FutureTask<>(() -> {
            enter(namespace.toString());
            try {
                return work.call();
            } finally {
                // Waking a virtual thread may start a carrier thread, which would stay in this thread's namespace.
                enter("/proc/self/ns/net");
            }
        });
        Thread.ofPlatform().daemon().name("namespace-creation").start(creation);
        try {
            return creation.get();
        } catch (ExecutionException e) {
            throw new IOException(Failures.text(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while something was created in " + namespace, e);
        }
    }

    /** Moves this thread, and the threads that it starts from now on, to the namespace of a file. */
    public static void enter(String file) throws IOException {
        int descriptor = Libc.check(
                Libc.openat(Libc.AT_FDCWD, file, O_RDONLY | Libc.O_CLOEXEC),
                "cannot open the network namespace " + file);
        try {
            Libc.check(Libc.setns(descriptor, CLONE_NEWNET), "cannot enter the network namespace " + file);
        } finally {
            Libc.close(descriptor);
        }
    }
}
