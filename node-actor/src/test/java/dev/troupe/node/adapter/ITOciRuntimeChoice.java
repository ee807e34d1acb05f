package dev.troupe.node.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.testkit.HostProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first OCI runtime that can run containers of this containerd is chosen, whatever its name. */
class ITOciRuntimeChoice {
    @TempDir
    private Path directory;

    @Test
    void takesTheFirstThatWorksAndLeavesNothingBehind() throws IOException {
        OciRuntime chosen = choice("crun", "runc").choose();

        assertThat(chosen.name()).isEqualTo("crun");
        assertThat(choice("crun", "runc").choose()).isEqualTo(chosen);
        try (var files = Files.list(directory)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsOnlyOnceElementsOf(List.of("oci-runtime"))
                    .noneMatch(name -> name.startsWith("trial"));
        }
        try (var groups = Files.walk(Path.of("/sys/fs/cgroup"), 2)) {
            String own = "troupe-trial\\d+-" + ProcessHandle.current().pid();
            assertThat(groups.map(path -> path.getFileName().toString())).noneMatch(name -> name.matches(own));
        }
    }

    @Test
    void runsCrunWithoutItsScriptOnAFileSystemWithNoexec() throws IOException {
        OciRuntime crun = OciRuntime.of(HostPrograms.find("crun"));
        HostProgram.run("mount", "-t", "tmpfs", "-o", "noexec", "tmpfs", directory.toString());
        try {
            assertThat(CrunScript.install(crun.behindScript(OciRuntime.Cgroups.V2, directory)))
                    .isEqualTo(crun);
        } finally {
            HostProgram.run("umount", directory.toString());
        }
    }

    @Test
    void passesOverOneThatRefuses() throws IOException {
        String refusing = program("refusing", "echo unknown version specified >&2; exit 1");

        assertThat(choice(refusing, "runc").choose().name()).isEqualTo("runc");
    }

    @Test
    void saysWhyNoneWorks() throws IOException {
        String refusing = program("refusing", "echo unknown version specified >&2; exit 1");

        assertThatThrownBy(() -> choice(refusing).choose())
                .isInstanceOf(IOException.class)
                .hasMessageContaining("refusing: unknown version specified");
        assertThatThrownBy(() -> choice("no-such-runtime").choose())
                .hasMessageContaining("none of no-such-runtime is installed");
    }

    /** An absolute path is a name that is found on every PATH. */
    private String program(String name, String script) throws IOException {
        Path file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        return file.toString();
    }

    private OciRuntimeChoice choice(String... runtimes) {
        return new OciRuntimeChoice(ContainerdSettings.ofThisHost(directory)
                .with(ConfigFactory.load()
                        .getConfig("troupe.containerd")
                        .withValue("oci-runtimes", ConfigValueFactory.fromIterable(List.of(runtimes)))));
    }
}
