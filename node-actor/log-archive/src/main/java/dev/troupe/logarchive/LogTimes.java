package dev.troupe.logarchive;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.DateTimeException;
import java.time.LocalDate;

/** Reads the times of lines in the runtime's format, and finds them in a file. Times are nanoseconds since 1970. */
final class LogTimes {
    static final long NONE = -1;
    static final long SECOND = 1_000_000_000;

    /** The lines of standard output and of standard error can be out of order by a little. */
    static final long DISORDER = SECOND;

    private static final int SECONDS_LENGTH = "2026-01-01T00:00:00".length();
    private static final int MAX_LENGTH = 40;

    private LogTimes() {}

    /** The time with which a line begins, or {@link #NONE}. Many times as fast as {@link Instant#parse}. */
    static long parse(String text, int from, int end) {
        int at = from + SECONDS_LENGTH;
        if (at >= end || text.charAt(from + 10) != 'T') {
            return NONE;
        }
        try {
            long seconds = LocalDate.of(digits(text, from, 4), digits(text, from + 5, 2), digits(text, from + 8, 2))
                                    .toEpochDay()
                            * 86_400
                    + digits(text, from + 11, 2) * 3600L
                    + digits(text, from + 14, 2) * 60L
                    + digits(text, from + 17, 2);
            long nanos = 0;
            if (text.charAt(at) == '.') {
                for (long unit = SECOND / 10; ++at < end && Character.isDigit(text.charAt(at)); unit /= 10) {
                    nanos += (text.charAt(at) - '0') * unit;
                }
            }
            if (at + 6 <= end && text.charAt(at) != 'Z') {
                long offset = digits(text, at + 1, 2) * 3600L + digits(text, at + 4, 2) * 60L;
                seconds += text.charAt(at) == '-' ? offset : -offset;
            }
            return seconds < 0 ? NONE : Math.addExact(Math.multiplyExact(seconds, SECOND), nanos);
        } catch (NumberFormatException | DateTimeException | ArithmeticException e) {
            return NONE;
        }
    }

    private static int digits(String text, int from, int count) {
        return Integer.parseInt(text, from, from + count, 10);
    }

    /** Opens a log. It must not be a link, because pods that collect logs may be able to write beside it. */
    static FileChannel open(Path file) throws IOException {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new NoSuchFileException(file.toString());
        }
        return FileChannel.open(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);
    }

    /** The time of the line that begins at a position, or {@link #NONE}. */
    static long at(FileChannel file, long position) throws IOException {
        String text = read(file, position, MAX_LENGTH);
        return parse(text, 0, Math.max(0, text.indexOf(' ')));
    }

    /** The beginning of the first line at or after a position; the file's end if there is none. */
    static long lineFrom(FileChannel file, long position) throws IOException {
        if (position == 0) {
            return 0;
        }
        for (long at = position - 1; ; ) {
            String text = read(file, at, 4096);
            int end = text.indexOf('\n');
            if (end >= 0 || text.isEmpty()) {
                return at + end + 1;
            }
            at += text.length();
        }
    }

    /** The beginning of the first line that is not earlier than a time, by bisection. */
    static long seek(FileChannel file, long time) throws IOException {
        long low = 0;
        long high = at(file, 0) >= time ? 0 : file.size();
        while (low < high) {
            long middle = (low + high) >>> 1;
            long line = lineFrom(file, middle);
            long found = at(file, line);
            if (found == NONE || found >= time) {
                high = middle;
            } else {
                low = line + 1;
            }
        }
        return lineFrom(file, low);
    }

    /** The latest time near the end of a file; {@link #NONE} if it has no lines. */
    static long last(FileChannel file) throws IOException {
        int length = 64 << 10;
        String text = read(file, Math.max(0, file.size() - length), length);
        long last = NONE;
        // The first line may be the rest of one, whose text could look like a time.
        int start = file.size() > length ? text.indexOf('\n') + 1 : 0;
        for (int end; (end = text.indexOf('\n', start)) >= 0; start = end + 1) {
            last = Math.max(last, parse(text, start, end));
        }
        return last;
    }

    private static String read(FileChannel file, long position, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        int read = Math.max(0, file.read(bytes, position));
        return new String(bytes.array(), 0, read, StandardCharsets.ISO_8859_1);
    }
}
