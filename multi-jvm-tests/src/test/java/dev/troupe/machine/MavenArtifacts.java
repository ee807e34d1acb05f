package dev.troupe.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consistencytests.machine.TestMachine;
import dev.troupe.multijvm.junit.UserProject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The artifacts of the JUnit library, for a user without root who has nothing else of Troupe. */
final class MavenArtifacts {
    private static final String PROJECT = "/srv/project";

    private final List<Path> jars;

    MavenArtifacts(Path dist) throws IOException {
        try (Stream<Path> files = Files.walk(dist.resolve("maven"))) {
            jars = files.filter(file -> file.toString().endsWith(".jar")).toList();
        }
        assertThat(jars)
                .map(jar -> jar.getFileName().toString().replaceFirst("-[\\d.]+(?=[-.])", ""))
                .hasSize(5)
                .contains("troupe-junit.jar", "troupe-junit-sources.jar", "troupe-junit-javadoc.jar");
    }

    /** The package's runtime only stands in for the user's JDK. */
    void runTheFirstExample(TestMachine machine) throws IOException {
        UserProject project = new UserProject(machine.file(PROJECT), jars);
        project.compile("WebTest", Objects.requireNonNull(UserProject.examples().get("WebTest")));
        machine.run("chown", "-R", "nobody", PROJECT);
        List<String> command = new ArrayList<>(List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups"));
        command.addAll(List.of("env", "--chdir=" + PROJECT, "HOME=" + PROJECT));
        command.addAll(List.of("/usr/lib/troupe/runtime/bin/java", "-Djava.io.tmpdir=tmp"));
        command.addAll(UserProject.arguments("WebTest"));
        assertThat(machine.run(command.toArray(String[]::new))).contains(" 1 tests successful");
        assertThat(machine.run("sh", "-c", "ls " + PROJECT + "/.cache/troupe/tests/troupe-*"))
                .contains("troupe.aot");
        assertThat(machine.run("ls", PROJECT + "/tmp")).isEmpty();
    }
}
