package dev.troupe.host.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

final class StrictGzipInputStreamTest {
    /** The sizes let the trailer and the next header lie on each side of the end of a buffer. */
    @Test
    void acceptsGzipAfterGzipAndNothingElse() throws IOException {
        Random random = new Random(1);
        for (int size = 65_470; size < 65_550; size++) {
            byte[] content = new byte[size];
            random.nextBytes(content);
            byte[] packed = pack(content);
            assertThat(unpack(packed)).isEqualTo(content);
            assertThat(unpack(join(packed, packed))).isEqualTo(join(content, content));
            assertThat(unpack(join(packed, pack(new byte[0])))).isEqualTo(content);
            for (byte[] rest : new byte[][] {{0}, Arrays.copyOf(packed, 5), new byte[100]}) {
                assertThatIOException()
                        .isThrownBy(() -> unpack(join(packed, rest)))
                        .withMessage("data follows the end of its gzip stream at byte " + packed.length);
            }
        }
    }

    private static byte[] pack(byte[] content) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(content);
        }
        return packed.toByteArray();
    }

    private static byte[] unpack(byte[] packed) throws IOException {
        try (InputStream in = new StrictGzipInputStream(new ByteArrayInputStream(packed))) {
            return in.readAllBytes();
        }
    }

    private static byte[] join(byte[] first, byte[] second) {
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }
}
