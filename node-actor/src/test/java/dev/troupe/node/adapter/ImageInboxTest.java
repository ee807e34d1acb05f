package dev.troupe.node.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageInboxTest {
    @Test
    void onlyTheArchivesOfInterruptedImportsAreDiscarded(@TempDir Path inbox) throws Exception {
        for (String prefix : List.of("upload", "archive", "image")) {
            Files.createTempFile(inbox, prefix, ".tar");
        }
        Files.createFile(inbox.resolve("image.tar"));
        new ContainerdImages(Path.of("ctr"), inbox.resolve("socket"), inbox).discardLeftovers();
        assertThat(inbox.toFile().list()).containsExactly("image.tar");
    }
}
