package dev.troupe.storage.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LinuxMountsTest {
    @Test
    void secretsNeedARamfsWithSwapAndWithoutSeLinux(@TempDir Path root) throws IOException {
        assertThat(LinuxMounts.needsRamfs(root)).isFalse();
        Path swaps = Files.createDirectories(root.resolve("proc")).resolve("swaps");
        Files.writeString(swaps, "Filename Type Size Used Priority\n");
        assertThat(LinuxMounts.needsRamfs(root)).isFalse();
        Files.writeString(swaps, "Filename Type Size Used Priority\n/swap file 1024 0 -2\n");
        assertThat(LinuxMounts.needsRamfs(root)).isTrue();
        Files.createFile(Files.createDirectories(root.resolve("sys/fs/selinux")).resolve("enforce"));
        assertThat(LinuxMounts.needsRamfs(root)).isFalse();
    }
}
