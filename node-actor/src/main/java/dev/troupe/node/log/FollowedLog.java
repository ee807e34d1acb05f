package dev.troupe.node.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a log that a follower has still to read. They are opened as soon as they appear, so that they stay readable
 * when the rotation deletes them. Confined to the follower's thread.
 */
final class FollowedLog implements AutoCloseable {
    /** How long a runtime may take to finish writing to the old file after a rotation. */
    private static final long LATE_MILLIS = 1000;

    private static final int MAX_FILES = 64;

    private final Path log;
    private final long maxDeletedBytes;
    private final Deque<LogFile> files = new ArrayDeque<>();

    /** The position of a file among the parts of its log. */
    enum Place {
        /** No part follows: further lines appear here. */
        NEWEST,
        /** A part follows, but the last lines of this one may still be missing. */
        ENDING,
        /** A part follows, and this one is complete. */
        OVER
    }

    /**
     * @param first null if the log has no file yet
     * @param maxDeletedBytes how much of the disk the parts may take that only this follower keeps
     */
    FollowedLog(Path log, @Nullable LogFile first, long maxDeletedBytes) {
        this.log = log;
        this.maxDeletedBytes = maxDeletedBytes;
        if (first != null) {
            files.add(first);
        }
    }

    /** The part to read; null if there is none yet. */
    @Nullable
    LogFile current() {
        return files.peekFirst();
    }

    /** Leaves a part that is {@link Place#OVER}. */
    void advance() throws IOException {
        files.removeFirst().close();
    }

    /**
     * Opens new parts, and returns the place of the current one. Call this more often than the log is rotated.
     *
     * @throws IOException if lines are lost, or would be
     */
    Place poll() throws IOException {
        LogParts parts = LogParts.of(log);
        while (!openNew(parts)) {
            parts = LogParts.of(log);
        }
        long deletedBytes = 0;
        for (LogFile file : files) {
            deletedBytes += parts.find(file.key()).isPresent() ? 0 : file.size();
        }
        // Without any part the container is removed, and its log does not grow any more.
        if (files.size() > MAX_FILES
                || (deletedBytes > maxDeletedBytes && !parts.parts().isEmpty())) {
            throw new IOException("the client reads too slowly: it is " + files.size() + " files behind the log");
        }
        return files.size() > 1 ? placeOfRotated(parts.find(files.getFirst().key())) : Place.NEWEST;
    }

    /** False if a part has moved since the listing. */
    private boolean openNew(LogParts parts) throws IOException {
        List<LogParts.Part> added = parts.parts();
        if (!files.isEmpty()) {
            Optional<LogParts.Part> last = parts.find(files.getLast().key());
            if (last.isEmpty() && added.stream().anyMatch(part -> part.path().equals(log))) {
                throw new IOException("the log was rotated several times at once, and lines may be missing");
            }
            added = last.map(parts::after).orElse(List.of());
        }
        for (LogParts.Part part : added) {
            LogFile file = LogFile.open(part);
            if (file == null) {
                return false;
            }
            files.add(file);
        }
        return true;
    }

    private static Place placeOfRotated(Optional<LogParts.Part> part) throws IOException {
        try {
            long written = part.isEmpty()
                    ? 0
                    : Files.getLastModifiedTime(part.get().path()).toMillis();
            return Math.abs(System.currentTimeMillis() - written) < LATE_MILLIS ? Place.ENDING : Place.OVER;
        } catch (NoSuchFileException movedOrRemoved) {
            return Place.ENDING; // The next poll tells.
        }
    }

    @Override
    public void close() throws IOException {
        while (!files.isEmpty()) {
            advance();
        }
    }
}
