package dev.troupe.node.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reads whole lines from a log file that may grow. */
final class LogFile implements AutoCloseable {
    private static final int BLOCK_BYTES = 64 * 1024;

    private final Object key;
    private final SeekableByteChannel channel;
    private final ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES).flip();
    private byte[] partial = new byte[0];

    private LogFile(LogParts.Part part) throws IOException {
        key = part.key();
        channel = Files.newByteChannel(part.path());
    }

    /** The part of a log that is written; null if there is none. */
    static @Nullable LogFile newest(Path log) throws IOException {
        while (true) {
            LogParts.Part part = LogParts.of(log).newest().orElse(null);
            LogFile file = part == null ? null : open(part);
            if (part == null || file != null) {
                return file;
            }
        }
    }

    /** Opens a part; null if it has just been moved or removed. */
    static @Nullable LogFile open(LogParts.Part part) throws IOException {
        try {
            LogFile file = new LogFile(part);
            if (LogParts.isAt(part)) {
                return file;
            }
            file.close();
            return null;
        } catch (NoSuchFileException moved) {
            return null;
        }
    }

    /** The file's identity, which no other file gets while this one is open. */
    Object key() {
        return key;
    }

    long size() throws IOException {
        return channel.size();
    }

    /** The next line without its line feed; null if there is no further complete line yet. */
    byte @Nullable [] next() throws IOException {
        while (true) {
            for (int i = block.position(); i < block.limit(); i++) {
                if (block.get(i) == '\n') {
                    byte[] line = take(i);
                    block.position(i + 1);
                    return line;
                }
            }
            partial = take(block.limit());
            block.clear();
            int read = channel.read(block);
            block.flip();
            if (read <= 0) {
                return null;
            }
        }
    }

    private byte[] take(int end) {
        int length = end - block.position();
        byte[] line = Arrays.copyOf(partial, partial.length + length);
        block.get(line, partial.length, length);
        partial = new byte[0];
        return line;
    }

    /** Moves to the start of the last {@code lines} lines. */
    void seekTail(long lines) throws IOException {
        long position = channel.size();
        if (lines <= 0) {
            channel.position(position);
            return;
        }
        long missing = lines;
        byte[] bytes = new byte[BLOCK_BYTES];
        boolean last = true;
        while (position > 0) {
            int length = (int) Math.min(BLOCK_BYTES, position);
            position -= length;
            readAt(position, bytes, length);
            for (int i = length - 1; i >= 0; i--) {
                if (bytes[i] == '\n' && !last && --missing == 0) {
                    channel.position(position + i + 1);
                    return;
                }
                last = false;
            }
        }
        channel.position(0);
    }

    private void readAt(long position, byte[] into, int length) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(into, 0, length);
        channel.position(position);
        while (buffer.hasRemaining()) {
            if (channel.read(buffer) < 0) {
                throw new IOException("the log was truncated while it was read");
            }
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
