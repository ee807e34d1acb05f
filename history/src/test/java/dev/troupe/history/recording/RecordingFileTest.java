package dev.troupe.history.recording;

import static dev.troupe.history.recording.RecordingLines.pack;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.time.SlowProgress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file that cannot be shown is refused with its cause. */
final class RecordingFileTest {
    private final RecordingLines recording = new RecordingLines();
    private final Path directory;

    RecordingFileTest(@TempDir Path directory) {
        this.directory = directory;
        recording.row(5, "configmaps/shop/conf", "v1 ConfigMap", "data: {a: b}");
    }

    private void assertRefused(byte[] content, String cause) throws IOException {
        Path file = Files.write(directory.resolve("run.rec"), content);
        assertThatIOException().isThrownBy(() -> RecordingFile.read(file)).withMessageContaining("run.rec " + cause);
    }

    private void changeHeader(String field, String json) {
        ObjectNode header = (ObjectNode) Json.read(new RecordingLines().lines.getFirst());
        recording.lines.set(0, header.set(field, Json.read(json)).toString());
    }

    @Test
    void refusesAFileThatIsCutAnywhere() throws IOException {
        byte[] whole = recording.packed();
        for (int length = 2; length < whole.length; length++) {
            assertRefused(Arrays.copyOf(whole, length), "is cut off");
        }
        assertRefused(pack(String.join("\n", recording.lines) + '\n'), "is cut off");
    }

    @Test
    void refusesAnythingAfterTheEnd() throws IOException {
        String joined = "has data after its end in line 3. It is damaged, or several files were joined";
        assertRefused(followedBy(recording.packed()), joined);
        assertRefused(followedBy(pack("\n")), joined);
        assertRefused(followedBy("notes".getBytes(StandardCharsets.UTF_8)), "is damaged: data follows the end");
    }

    private byte[] followedBy(byte[] rest) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.write(recording.packed());
        file.write(rest);
        return file.toByteArray();
    }

    @Test
    void refusesChangedBytes() throws IOException {
        byte[] bytes = recording.packed();
        bytes[bytes.length - 6] ^= 1;
        assertRefused(bytes, "is damaged");
    }

    @Test
    void namesTheLineThatIsWrong() throws IOException {
        for (String line : List.of(
                "{", "7", "{\"ordering\":6,\"text\":\"C\"}", "{\"line\":\"of no pod\"}", recording.lines.get(1))) {
            recording.lines.add(line);
            assertRefused(recording.packed(), "is damaged in line 3");
            recording.lines.removeLast();
        }
    }

    @Test
    void refusesANamespaceThatWouldAddToTheKubeconfig() throws IOException {
        changeHeader("namespaces", "[\"a\\\"\\nusers:\"]");
        assertRefused(recording.packed(), "is damaged in line 1");
    }

    @Test
    void namesOtherFormats() throws IOException {
        assertRefused(new byte[0], "is empty");
        assertRefused("some text".getBytes(StandardCharsets.UTF_8), "is not a recording");
        assertRefused(pack("some text\n"), "is not a recording");
        assertRefused(pack("{\"format\":\"troupe-journal\",\"version\":1}\n"), "is a backup");
        changeHeader("version", "2");
        assertRefused(recording.packed(), "has version 2 of the format");
    }

    @Test
    void refusesWhatUnpacksToTooMuch() throws IOException {
        assertRefused(withMebibytes(17, "x"), "is too large: a line has more than 16 MiB");
        assertRefused(withMebibytes(250, "{}\n"), "is too large: it has more than 5000000 lines");
        assertRefused(withMebibytes(250, "{}\r"), "is too large: it has more than 5000000 lines");
        assertRefused(withMebibytes(1025, "x".repeat(1023) + '\n'), "is too large: it has more than 1024 MiB");
    }

    /** A file of gzip may consist of several, one after the other. */
    private byte[] withMebibytes(int count, String text) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.write(pack(recording.lines.getFirst() + '\n'));
        byte[] mebibyte = pack(text.repeat((1 << 20) / text.length()));
        for (int i = 0; i < count; i++) {
            file.write(mebibyte);
        }
        return file.toByteArray();
    }

    @Test
    void saysHowFarItHasComeIfThatTakesLong() throws IOException {
        Path file = Files.write(directory.resolve("slow.rec"), recording.packed());
        AtomicLong nanos = new AtomicLong();
        List<String> said = new ArrayList<>();

        RecordingFile.read(file, new SlowProgress(said::add, () -> nanos.addAndGet(2_000_000_000)));

        assertThat(said).startsWith("Checking " + file).endsWith("Reading " + file + ": 100%");
    }

    @Test
    void skipsLinesOfLaterReleases() throws IOException {
        recording.line("{trace: {id: 1}}");
        recording.line("{missing: Something.}");
        assertThat(recording.read(directory).missing()).containsExactly("Something.");
    }
}
