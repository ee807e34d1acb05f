package dev.troupe.node.upgrade;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.host.file.FileDigest;
import dev.troupe.host.process.Subprocess;
import dev.troupe.protocol.node.PackageFormat;
import dev.troupe.protocol.node.UpgradeRequest;
import dev.troupe.protocol.node.UpgradeStatus;
import dev.troupe.protocol.node.UpgradeStatus.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeUpgradesTest {
    private final IdleInstaller installer = new IdleInstaller();

    @TempDir
    private Path data;

    private NodeUpgrades upgrades;
    private Path received;
    private UpgradeRequest request;

    @BeforeEach
    void receive() throws IOException {
        upgrades = new NodeUpgrades(data, data.resolve("ready"), installer);
        received = Files.writeString(upgrades.inbox(7), "package");
        request = new UpgradeRequest(FileDigest.sha256(received), false, false, 60);
    }

    /** Nodes and commands of the last release read and write these fields. */
    @Test
    void theStatusKeepsTheNamesOfItsFields() {
        JsonNode sent = Json.read("{\"obstacle\": \"no space\", \"rollbackObstacle\": \"\", \"canGoBack\": true}");
        UpgradeStatus status = Json.as(sent, UpgradeStatus.class);
        assertThat(status.problem()).isEqualTo("no space");
        JsonNode written = Json.mapper().valueToTree(status);
        assertThat(written.get("obstacle")).isEqualTo(sent.get("obstacle"));
    }

    @Test
    void aDamagedPackageStartsNothing() throws IOException {
        Files.writeString(received, "pack");
        assertThatThrownBy(() -> upgrades.install(request, received)).hasMessageContaining("not " + request.sha256());
        assertThat(installer.running).isFalse();
        assertThat(upgrades.status().job()).isNull();
    }

    @Test
    void oneJobRunsAtATimeAndAStoppedOneIsReported() throws IOException {
        upgrades.install(request, received);
        assertThat(requireNonNull(upgrades.status().job()).order()).isEqualTo(request);
        assertThatThrownBy(() -> upgrades.inbox(7)).hasMessageContaining("in progress");
        assertThatThrownBy(() -> upgrades.proceed("another")).hasMessageContaining("is not another");

        installer.stop();
        assertThat(requireNonNull(upgrades.status().job()).phase()).isEqualTo(Phase.STUCK);
    }

    @Test
    void anInstallationByHandEndsTheWayBack() throws IOException {
        Files.writeString(data.resolve("upgrade/installed"), request.sha256() + " 1\n");
        Files.createDirectory(data.resolve("upgrade/previous"));
        assertThat(upgrades.status().canGoBack()).isTrue();

        installer.fingerprint = "2";
        assertThat(upgrades.status().installed()).isEmpty();
        assertThatThrownBy(() -> upgrades.rollBack(request)).hasMessageContaining("has not kept a program");
    }

    @ParameterizedTest
    @CsvSource({"troupe.tar,0.4.0", "troupe.files,0.10.1"})
    void tellsTheVersionOfTheSavedProgram(String archive, String version) throws IOException {
        Files.createFile(Files.createDirectories(data.resolve("troupe/lib")).resolve("picocli-4.7.7.jar"));
        Files.createFile(data.resolve("troupe/cli-" + version + ".jar"));
        Path saved = Files.createDirectory(data.resolve("upgrade/previous")).resolve(archive);
        Subprocess.output("tar", "-cf", saved.toString(), "-C", data.toString(), "troupe");

        assertThat(upgrades.status().previousVersion()).isEqualTo(version);
    }

    private static final class IdleInstaller implements Installer {
        boolean running;
        String fingerprint = "1";

        @Override
        public Optional<PackageFormat> format() {
            return Optional.of(PackageFormat.DEB);
        }

        @Override
        public String fingerprint() {
            return fingerprint;
        }

        @Override
        public void start(Path script) {
            running = true;
        }

        @Override
        public boolean isRunning() {
            return running;
        }

        @Override
        public void stop() {
            running = false;
        }
    }
}
