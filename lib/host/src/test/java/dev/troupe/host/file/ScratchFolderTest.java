package dev.troupe.host.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ScratchFolderTest {
    /** A command that has a folder until its input ends. */
    static final class Command {
        public static void main(String[] arguments) throws IOException {
            try (ScratchFolder folder = new ScratchFolder(arguments[0], _ -> {})) {
                System.out.println(folder.path());
                System.in.readAllBytes();
            }
        }
    }

    @Test
    void theNextCommandDeletesTheFolderOfAKilledOne() throws Exception {
        String purpose = "troupe-test-" + UUID.randomUUID();
        Process command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Command.class.getName(),
                        purpose)
                .start();
        List<Path> released = new ArrayList<>();
        try (ScratchFolder first = new ScratchFolder(purpose, released::add)) {
            Path other = Path.of(command.inputReader(StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("/"))
                    .findFirst()
                    .orElseThrow());
            new ScratchFolder(purpose, _ -> {}).close();
            assertThat(other).as("while its command runs").exists();

            command.destroyForcibly().waitFor();
            new ScratchFolder(purpose, released::add).close();
            assertThat(released)
                    .hasSize(2)
                    .startsWith(other)
                    .allSatisfy(folder -> assertThat(folder).doesNotExist());
            assertThat(first.path()).exists();
        } finally {
            command.destroyForcibly();
        }
    }
}
