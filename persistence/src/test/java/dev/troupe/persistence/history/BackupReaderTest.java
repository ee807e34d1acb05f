package dev.troupe.persistence.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class BackupReaderTest {
    @Test
    void refusesAnythingAfterTheEnd() throws IOException {
        byte[] backup = withoutRows();
        assertThat(firstRow(backup, new byte[0])).isNull();
        assertThatIOException()
                .isThrownBy(() -> firstRow(backup, backup))
                .withMessage("data follows the end of the backup. It is damaged, or several files were joined");
        assertThatIOException()
                .isThrownBy(() -> firstRow(backup, "notes".getBytes(StandardCharsets.UTF_8)))
                .withMessageStartingWith("the backup is damaged: data follows the end");
    }

    private static byte[] withoutRows() throws IOException {
        String first = "{\"format\":\"" + BackupFormat.NAME + "\",\"version\":" + BackupFormat.VERSION + "}\n";
        String sum = HexFormat.of().formatHex(BackupLines.digest().digest(first.getBytes(StandardCharsets.UTF_8)));
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write((first + "{\"rows\":0,\"sha256\":\"" + sum + "\"}\n").getBytes(StandardCharsets.UTF_8));
        }
        return packed.toByteArray();
    }

    private static @Nullable JsonNode firstRow(byte[] backup, byte[] rest) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.write(backup);
        file.write(rest);
        try (BackupReader reader = new BackupReader(new ByteArrayInputStream(file.toByteArray()))) {
            return reader.row();
        }
    }
}
