package dev.troupe.host.file;

import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Fails with a {@link ZipException} if anything but gzip follows a gzip stream. Java's own class ignores such data. */
public final class StrictGzipInputStream extends GZIPInputStream {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int TRAILER_BYTES = 8;

    private final Counted source;
    private long positionAfterBuffer;

    public StrictGzipInputStream(InputStream packed) throws IOException {
        this(new Counted(packed));
    }

    private StrictGzipInputStream(Counted source) throws IOException {
        super(source, BUFFER_BYTES);
        this.source = source;
    }

    @Override
    protected void fill() throws IOException {
        super.fill();
        positionAfterBuffer = source.position;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int count = super.read(buffer, offset, length);
        if (count < 0) {
            long end = positionAfterBuffer - inf.getRemaining() + TRAILER_BYTES;
            if (source.position > end || source.read() >= 0) {
                throw new ZipException("data follows the end of its gzip stream at byte " + end);
            }
        }
        return count;
    }

    private static final class Counted extends InputStream {
        private final InputStream input;
        private long position;

        Counted(InputStream input) {
            this.input = input;
        }

        @Override
        public int read() throws IOException {
            int next = input.read();
            if (next >= 0) {
                position++;
            }
            return next;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int count = input.read(buffer, offset, length);
            position += Math.max(count, 0);
            return count;
        }

        @Override
        public void close() throws IOException {
            input.close();
        }
    }
}
