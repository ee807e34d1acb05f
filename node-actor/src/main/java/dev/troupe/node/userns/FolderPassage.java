package dev.troupe.node.userns;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.troupe.api.SystemErrors;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/**
 * Lets one user reach a folder below private ones, by an entry in their access control lists. The OCI runtime opens a
 * container's root file system as the pod's root, who is nobody special on the host.
 */
final class FolderPassage {
    private static final String ATTRIBUTE = "system.posix_acl_access";
    private static final int MOST_BYTES = 65_536;
    private static final int ENODATA = 61;
    private static final int EOPNOTSUPP = 95;
    private static final int OTHERS_SEARCH = 1;

    private static final MemoryLayout STATE = Linker.Option.captureStateLayout();
    private static final long ERRNO = STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno"));
    private static final MethodHandle GETXATTR =
            function("getxattr", FunctionDescriptor.of(JAVA_LONG, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG));
    private static final MethodHandle SETXATTR =
            function("setxattr", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, JAVA_INT));

    private FolderPassage() {}

    static void open(Path folder, long user) throws IOException {
        change(folder, acl -> acl.withPassage(user));
    }

    static void close(Path folder, long user) throws IOException {
        if (Files.exists(folder)) {
            change(folder, acl -> acl.without(user));
        }
    }

    private static synchronized void change(Path last, UnaryOperator<Acl> change) throws IOException {
        for (Path folder = last.toRealPath(); folder != null; folder = folder.getParent()) {
            int mode = (Integer) Files.getAttribute(folder, "unix:mode");
            if ((mode & OTHERS_SEARCH) == 0) {
                Acl before = read(folder, mode);
                Acl after = change.apply(before);
                if (!after.equals(before)) {
                    write(folder, after);
                }
            }
        }
    }

    static Acl read(Path folder, int mode) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(STATE);
            MemorySegment value = arena.allocate(MOST_BYTES);
            long length = call(
                    GETXATTR,
                    state,
                    arena.allocateFrom(folder.toString()),
                    arena.allocateFrom(ATTRIBUTE),
                    value,
                    value.byteSize());
            if (length >= 0) {
                return Acl.parse(value.asSlice(0, length).toArray(JAVA_BYTE));
            }
            int errno = state.get(JAVA_INT, ERRNO);
            if (errno == ENODATA || errno == EOPNOTSUPP) {
                return Acl.ofMode(mode);
            }
            throw new IOException("cannot read the ACL of " + folder + ": " + SystemErrors.text(errno));
        }
    }

    private static void write(Path folder, Acl acl) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(STATE);
            MemorySegment value = arena.allocateFrom(JAVA_BYTE, acl.bytes());
            if (call(
                            SETXATTR,
                            state,
                            arena.allocateFrom(folder.toString()),
                            arena.allocateFrom(ATTRIBUTE),
                            value,
                            value.byteSize(),
                            0)
                    != 0) {
                int errno = state.get(JAVA_INT, ERRNO);
                throw new IOException(
                        errno == EOPNOTSUPP
                                ? "the file system of " + folder + " has no POSIX ACLs"
                                : "cannot write the ACL of " + folder + ": " + SystemErrors.text(errno));
            }
        }
    }

    private static long call(MethodHandle function, Object... arguments) {
        try {
            return ((Number) function.invokeWithArguments(arguments)).longValue();
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    private static MethodHandle function(String name, FunctionDescriptor type) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().find(name).orElseThrow(), type, Linker.Option.captureCallState("errno"));
    }
}
