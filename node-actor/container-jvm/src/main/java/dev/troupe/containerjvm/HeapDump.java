package dev.troupe.containerjvm;

import dev.troupe.api.Failures;
import dev.troupe.host.libc.Descriptor;
import dev.troupe.host.libc.Libc;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a JVM write its heap into named pipes, whose content goes to the node's disk. So the dump takes nothing of the container's storage or
 * memory, and the JVM does not wait for the caller's network.
 *
 * <p>Java 25 writes the objects into a second file, and then copies that before the last record of the first. It finds a pipe empty by
 * then, so the node puts the parts together.
 */
final class HeapDump implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HeapDump.class);
    private static final String SUFFIX = ".heap";
    static final String MAIN = "heap";
    static final String OBJECTS = "heap.p0";
    private static final int LAST_RECORD_BYTES = 9;
    private static final int PRIVATE = 0600;

    private final AttachedJvm jvm;
    private final JvmTmp tmp;

    /** While these are open, the JVM can open the pipes without waiting, and their readers see no end. */
    private final List<FileChannel> writers = new ArrayList<>();

    private final List<FileChannel> readers = new ArrayList<>();
    private @Nullable PipeGuard guard;

    HeapDump(AttachedJvm jvm) {
        this.jvm = jvm;
        this.tmp = jvm.tmp();
    }

    /** Returns the parts of the dump in their order. */
    List<DumpFile.Part> take(DumpFile main, DumpFile objects, long maxBytes) throws IOException, InterruptedException {
        // More writers would put files of their own beside the pipes. Java 17 has only one.
        String options = jvm.run("help GC.heap_dump").contains("-parallel") ? "-overwrite -parallel=1" : "-overwrite";
        List<Future<Boolean>> copies = openPipes(main, objects, maxBytes);
        String answer = jvm.run("GC.heap_dump " + options + " /tmp/" + tmp.ownName(SUFFIX) + '/' + MAIN);
        closeWriters();
        try {
            for (Future<Boolean> copy : copies) {
                copy.get();
            }
        } catch (ExecutionException e) {
            throw new IOException(Failures.text(e), e);
        }
        if (!answer.contains("Heap dump file created") || main.bytes() < LAST_RECORD_BYTES) {
            throw new IOException("the JVM has not finished the dump: " + answer);
        }
        long lastRecord = main.bytes() - LAST_RECORD_BYTES;
        return List.of(
                new DumpFile.Part(main, 0, lastRecord),
                objects.whole(),
                new DumpFile.Part(main, lastRecord, main.bytes()));
    }

    /** Returns the tasks that copy the content of the pipes. */
    List<Future<Boolean>> openPipes(DumpFile main, DumpFile objects, long maxBytes) throws IOException {
        removePipes(tmp);
        String name = tmp.ownName(SUFFIX);
        tmp.asUser(() -> Files.createDirectory(tmp.path(name)));
        try (Descriptor folder = tmp.directory().within(name);
                Descriptor mainPipe = createPipe(folder, MAIN);
                Descriptor objectsPipe = createPipe(folder, OBJECTS)) {
            guard = new PipeGuard(tmp, name, folder, mainPipe, objectsPipe);
            return List.of(copy(mainPipe, main, maxBytes), copy(objectsPipe, objects, maxBytes));
        }
    }

    private Descriptor createPipe(Descriptor folder, String pipeName) throws IOException {
        Path path = folder.path().resolve(pipeName);
        tmp.asUser(() -> Libc.check(Libc.mkfifo(path, PRIVATE), "cannot create a pipe in /tmp"));
        Descriptor pipe = folder.within(pipeName);
        if (!pipe.isPipe()) {
            pipe.close();
            throw new IOException("the container has replaced the pipe of the dump");
        }
        return pipe;
    }

    private Future<Boolean> copy(Descriptor pipe, DumpFile to, long maxBytes) throws IOException {
        writers.add(openBothEnds(pipe));
        readers.add(FileChannel.open(pipe.path()));
        FileChannel reader = readers.getLast();
        FutureTask<Boolean> copy = new FutureTask<>(() -> {
            try {
                to.append(reader, maxBytes);
            } catch (IOException e) {
                discard(reader); // the JVM is paused until its writes are taken
                throw e;
            }
            return true;
        });
        Thread.ofPlatform().daemon().name("heap-dump").start(copy);
        return copy;
    }

    private static void discard(FileChannel reader) throws IOException {
        Channels.newInputStream(reader).transferTo(OutputStream.nullOutputStream());
    }

    private static FileChannel openBothEnds(Descriptor pipe) throws IOException {
        return FileChannel.open(pipe.path(), StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    /**
     * Ends the dump of this JVM, also one that an earlier process of the node has begun. A JVM that waits for a reader of a pipe, or writes
     * to one, gets an error and goes on with the application. One that has not begun yet finds no directory, and so creates no file.
     */
    static void removePipes(JvmTmp tmp) throws IOException {
        String name = tmp.ownName(SUFFIX);
        if (!tmp.has(name)) {
            return;
        }
        String ended = name + '-' + UUID.randomUUID();
        tmp.asUser(() -> Libc.check(Libc.renameat2(tmp.path(name), tmp.path(ended), 0), "cannot rename " + name));
        try (Descriptor folder = tmp.directory().within(ended)) {
            for (String pipeName : List.of(MAIN, OBJECTS)) {
                Path path = folder.path().resolve(pipeName);
                if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
                    release(folder, pipeName);
                    tmp.asUser(() -> Files.delete(path));
                }
            }
        }
        tmp.delete(ended);
    }

    private static void release(Descriptor folder, String pipeName) throws IOException {
        try (Descriptor pipe = folder.within(pipeName)) {
            if (pipe.isPipe()) {
                openBothEnds(pipe).close();
            }
        }
    }

    @Override
    public void close() throws IOException {
        try {
            removePipes(tmp);
        } catch (IOException e) {
            LOG.warn("cannot remove the pipes of a heap dump from a container: {}", Failures.text(e));
        } finally {
            closeWriters();
            closeAll(readers);
        }
    }

    /** The guard is a writer too. */
    private void closeWriters() throws IOException {
        if (guard != null) {
            guard.close();
        }
        closeAll(writers);
    }

    private static void closeAll(List<FileChannel> channels) throws IOException {
        for (FileChannel channel : channels) {
            channel.close();
        }
    }
}
