package dev.troupe.node.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.node.plan.eviction.OomVictims;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which control groups a host has, and the consequences. */
class PodCgroupsTest {
    @TempDir
    Path mount;

    @Test
    void wholeContainersEndWhereTheHostHasOnlyCgroupV2() throws IOException {
        Files.createFile(mount.resolve("cgroup.controllers"));
        assertThat(new PodCgroups(mount, Optional.empty(), -1).oomVictims()).isEqualTo(OomVictims.WHOLE_CONTAINER);
        assertThat(new PodCgroups(mount, Optional.of(false), -1).oomVictims()).isEqualTo(OomVictims.WHOLE_CONTAINER);
        assertThat(new PodCgroups(mount, Optional.of(true), -1).oomVictims()).isEqualTo(OomVictims.ONE_PROCESS);
    }

    @Test
    void asksForNothingThatOnlyCgroupV2HasWhereBothAre() throws IOException {
        Files.createDirectories(mount.resolve("unified"));
        Files.createFile(mount.resolve("unified/cgroup.controllers"));
        assertThat(new PodCgroups(mount, Optional.empty(), -1).oomVictims()).isEqualTo(OomVictims.ONE_PROCESS);
        assertThat(new PodCgroups(mount, Optional.of(false), -1).oomVictims()).isEqualTo(OomVictims.ONE_PROCESS);
    }
}
