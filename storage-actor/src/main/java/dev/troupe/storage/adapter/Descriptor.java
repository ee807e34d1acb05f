package dev.troupe.storage.adapter;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.troupe.storage.port.Mounts.OpenFile;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file descriptor that identifies a file but cannot read it, so that opening a pipe or a device has no effect. */
record Descriptor(int number) implements OpenFile {
    private static final int TYPE_MASK = 0170000;
    private static final int SYMBOLIC_LINK = 0120000;
    private static final int AT_FDCWD = -100;
    private static final int O_PATH = 0x200000;
    private static final int O_CLOEXEC = 0x80000;
    private static final int O_NONBLOCK = 0x800;

    /** The two architectures define it differently: x86-64 and arm64. */
    private static final int O_NOFOLLOW = System.getProperty("os.arch").equals("aarch64") ? 0x8000 : 0x20000;

    private static final MethodHandle OPENAT =
            Libc.function("openat", 3, FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle CLOSE = Libc.function("close", 1, FunctionDescriptor.of(JAVA_INT, JAVA_INT));

    private static final MethodHandle READ =
            Libc.function("read", 3, FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG));

    static Descriptor of(Path path) throws IOException {
        return open(AT_FDCWD, path.toString());
    }

    Descriptor within(String name) throws IOException {
        if (name.isEmpty() || name.contains("/") || name.equals("..")) {
            throw new IllegalArgumentException("not a name within a folder: " + name);
        }
        return open(number, name);
    }

    private static Descriptor open(int folder, String name) throws IOException {
        int number = Libc.call((arena, state) ->
                (int) OPENAT.invokeExact(state, folder, arena.allocateFrom(name), O_PATH | O_NOFOLLOW | O_CLOEXEC));
        Descriptor open = new Descriptor(Libc.check(number, "open " + name));
        // With these flags the link itself is opened.
        if (isLink(open.path())) {
            open.close();
            throw new IOException("open " + name + ": is a symbolic link");
        }
        return open;
    }

    private static boolean isLink(Path path) throws IOException {
        return ((int) Files.getAttribute(path, "unix:mode") & TYPE_MASK) == SYMBOLIC_LINK;
    }

    @Override
    public Path path() {
        return Path.of("/proc/self/fd", Integer.toString(number));
    }

    @Override
    public byte[] read(int mostBytes) throws IOException {
        int opened = Libc.call((arena, state) -> (int)
                OPENAT.invokeExact(state, AT_FDCWD, arena.allocateFrom(path().toString()), O_NONBLOCK | O_CLOEXEC));
        try (Descriptor file = new Descriptor(Libc.check(opened, "open"));
                Arena memory = Arena.ofConfined()) {
            MemorySegment buffer = memory.allocate(mostBytes);
            long filled = 0;
            int count;
            do {
                MemorySegment rest = buffer.asSlice(filled);
                count = Libc.check(
                        Libc.call(
                                (_, state) -> (int) (long) READ.invokeExact(state, file.number, rest, rest.byteSize())),
                        "read");
                filled += count;
            } while (count > 0);
            return buffer.asSlice(0, filled).toArray(JAVA_BYTE);
        }
    }

    @Override
    public void close() {
        Libc.call((_, state) -> (int) CLOSE.invokeExact(state, number));
    }
}
