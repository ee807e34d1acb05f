package dev.troupe.logarchive;

import dev.troupe.api.Failures;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads those parts of one instance's log that overlap a period, one after the other. Meanwhile a part may be rotated,
 * handed over and compressed; it is recognized by the time of its first line.
 */
final class InstanceLog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(InstanceLog.class);

    final KeptPod pod;
    final Segment.Instance instance;
    final long until;

    private final ArchiveFiles files;
    private final long since;
    private final Consumer<String> notices;
    private final TreeMap<Long, Part> ahead = new TreeMap<>();
    private long current = LogTimes.NONE;
    private @Nullable InputStream stream;
    private boolean agentHasFiles;

    private record Part(Path path, boolean compressed) {}

    InstanceLog(
            ArchiveFiles files,
            KeptPod pod,
            Segment.Instance instance,
            long since,
            long until,
            Consumer<String> notices) {
        this.notices = notices;
        this.files = files;
        this.pod = pod;
        this.instance = instance;
        this.since = since;
        this.until = until;
    }

    /** The time of the first line that may be shown. */
    long since() {
        return Math.max(since, pod.erased() + 1);
    }

    /** The time at which the next part begins; {@link LogTimes#NONE} if there is none. */
    long nextPart() throws IOException {
        if (ahead.isEmpty()) {
            list();
        }
        return ahead.isEmpty() ? LogTimes.NONE : ahead.firstKey();
    }

    /** Whether lines may still be added, as of the last check for a next part. */
    boolean mayGrow() {
        return agentHasFiles;
    }

    private void list() throws IOException {
        boolean moved = true;
        while (moved) {
            ahead.clear();
            List<ArchiveFiles.Plain> plain = plainFiles();
            for (ArchiveFiles.Plain file : plain) {
                long modified = ArchiveFiles.modified(file.path());
                try (FileChannel log = LogTimes.open(file.path())) {
                    add(LogTimes.at(log, 0), modified + LogTimes.DISORDER, new Part(file.path(), false));
                } catch (NoSuchFileException gone) {
                    LOG.debug("{} has moved on", file.path());
                }
            }
            moved = !plain.equals(plainFiles());
        }
        for (Segment segment : pod.segments) {
            if (segment.instance().equals(instance) && segment.first() > current && segment.last() >= since) {
                add(
                        segment.first(),
                        segment.last(),
                        new Part(files.directory(pod).resolve(segment.name()), true));
            }
        }
    }

    private List<ArchiveFiles.Plain> plainFiles() throws IOException {
        List<ArchiveFiles.Plain> plain = new ArrayList<>(files.ofAgent(pod));
        plain.removeIf(file -> !file.instance().equals(instance));
        agentHasFiles = !plain.isEmpty();
        plain.addAll(files.waiting(pod.uid + '_' + instance.container() + '_' + instance.attempt() + '_'));
        return plain;
    }

    private void add(long first, long last, Part part) {
        if (first > current && last >= since() && first - LogTimes.DISORDER <= until) {
            ahead.putIfAbsent(first, part);
        }
    }

    /** Goes on to the next part. Returns false if there is none. */
    boolean openNext() throws IOException {
        for (long missed = LogTimes.NONE; nextPart() != LogTimes.NONE; ) {
            Map.Entry<Long, Part> next = ahead.pollFirstEntry();
            InputStream opened = open(next.getKey(), next.getValue());
            if (opened != null) {
                close();
                stream = opened;
                current = next.getKey();
                return true;
            }
            // A part that is missing twice has not just moved.
            current = missed == next.getKey() && next.getValue().compressed() ? missed : current;
            missed = next.getKey();
            ahead.clear();
        }
        return false;
    }

    private @Nullable InputStream open(long first, Part part) throws IOException {
        FileChannel log;
        try {
            log = LogTimes.open(part.path());
        } catch (NoSuchFileException gone) {
            return null;
        }
        try {
            if (part.compressed()) {
                return new GZIPInputStream(Channels.newInputStream(log), 16 << 10);
            } else if (LogTimes.at(log, 0) == first) {
                return Channels.newInputStream(log.position(LogTimes.seek(log, since() - LogTimes.DISORDER)));
            }
        } catch (ZipException | EOFException e) {
            damage(e);
            current = first;
        } catch (IOException e) {
            log.close();
            throw e;
        }
        log.close();
        return null;
    }

    /** Reads from the present part; returns 0 at its end. */
    int read(byte[] target, int from) throws IOException {
        try {
            return stream == null ? 0 : Math.max(0, stream.read(target, from, target.length - from));
        } catch (ZipException | EOFException e) {
            damage(e);
            close();
            return 0;
        }
    }

    private void damage(IOException e) {
        LOG.warn("a file in {} is damaged: {}", files.directory(pod), Failures.text(e));
        notices.accept("A kept log of pod " + pod.name + " is damaged, so some of its lines are missing.");
    }

    @Override
    public void close() throws IOException {
        if (stream != null) {
            stream.close();
            stream = null;
        }
    }
}
