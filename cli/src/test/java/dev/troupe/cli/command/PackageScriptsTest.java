package dev.troupe.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.host.process.Subprocess;
import dev.troupe.protocol.node.OldestRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts of the packages refuse to replace a running node that is too old. */
class PackageScriptsTest {
    private static final Path PACKAGING = Path.of("../packaging");
    private static final String REFUSAL =
            "A Troupe older than " + OldestRelease.NAME + " runs here. " + OldestRelease.WAY + ".";

    @TempDir
    Path installation;

    private static Subprocess.Result run(String script, boolean nodeRuns) throws IOException {
        String prelude = "systemctl() { %s; }; die() { echo \"$*\" >&2; exit 1; }; ".formatted(nodeRuns);
        return Subprocess.run(new ProcessBuilder("sh", "-ec", prelude + script), "", Duration.ofMinutes(1));
    }

    /** Only the check of a script, because the rest would install Troupe on this machine. */
    private String checkOf(String file) throws IOException {
        String script = Files.readString(PACKAGING.resolve(file));
        int start = script.indexOf("\noldest=");
        String check = script.substring(start, script.indexOf("\ndone\n", start)) + "\ndone";
        return check.replace("\"$target\"", installation.toString())
                .replace("/usr/lib/troupe", installation.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"debian/preinst", "install.sh", "troupe.spec"})
    void namesTheOldestReleaseOfTheProgram(String file) throws IOException {
        assertThat(Files.readAllLines(PACKAGING.resolve(file))).contains("oldest=" + OldestRelease.NAME);
    }

    @ParameterizedTest
    @CsvSource({
        "0.1.0, true, true",
        "0.4.0+1.gabc, true, true",
        "0.4.0, false, false",
        "0.5.0, true, false",
        "0.5.0+1.gabc, true, false",
        "0.10.0, true, false"
    })
    void refusesOnlyAnOlderNodeThatRuns(String installed, boolean nodeRuns, boolean isRefused) throws IOException {
        Files.createFile(installation.resolve("cli-" + installed + ".jar"));
        String preinst = "set -- upgrade " + installed + "; . " + PACKAGING.resolve("debian/preinst");

        for (String script : List.of(preinst, checkOf("install.sh"), checkOf("troupe.spec"))) {
            Subprocess.Result result = run(script, nodeRuns);
            assertThat(result.exitCode()).as(script).isEqualTo(isRefused ? 1 : 0);
            assertThat(result.errors().strip()).isEqualTo(isRefused ? REFUSAL : "");
        }
    }

    @Test
    void acceptsAFirstInstallation() throws IOException {
        String preinst = "set -- install; . " + PACKAGING.resolve("debian/preinst");

        for (String script : List.of(preinst, checkOf("install.sh"), checkOf("troupe.spec"))) {
            assertThat(run(script, true).exitCode()).as(script).isZero();
        }
    }
}
