package dev.troupe.multijvm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/** Containers as the host sees them: as processes. */
public final class HostView {
    private HostView() {}

    /** The first process of a container that a pod's status names. */
    public static ProcessHandle process(String containerId) {
        return find(containerId).orElseThrow(() -> new IllegalStateException("no process of " + containerId));
    }

    /** As {@link #process}; empty if the container has none, since a status may describe one that has ended. */
    public static Optional<ProcessHandle> find(String containerId) {
        String id = containerId.substring(containerId.indexOf("://") + "://".length());
        return ProcessHandle.allProcesses()
                .filter(process -> inCgroupOf(process, id))
                // Process ids begin again when they are used up.
                .min(Comparator.comparing((ProcessHandle process) ->
                                process.info().startInstant().orElse(Instant.MAX))
                        .thenComparingLong(ProcessHandle::pid));
    }

    private static boolean inCgroupOf(ProcessHandle process, String id) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), "cgroup"))
                    .contains(id);
        } catch (NoSuchFileException gone) {
            return false;
        } catch (IOException e) {
            // The process may end while its file is read.
            if (!process.isAlive()) {
                return false;
            }
            throw new UncheckedIOException(e);
        }
    }

    /** The namespace of this kind in which the process is, as {@code net:[4026531840]}. */
    public static String namespace(ProcessHandle process, String kind) {
        try {
            return Files.readSymbolicLink(Path.of("/proc", Long.toString(process.pid()), "ns", kind))
                    .toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
