package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import dev.troupe.cluster.join.JoiningSettings;
import dev.troupe.nodeprocess.settings.NodeConfig;
import dev.troupe.nodeprocess.settings.NodeFile;
import dev.troupe.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code troupe change-address} and {@code change-endpoint} on the files of a control node. */
class ChangeAddressTest {
    @Test
    void changesAControlNodesFilesAndKeepsTheAdministratorsLines(@TempDir Path root) throws IOException {
        String etc = "--config-dir=" + root.resolve("etc");
        assertThat(Terminal.run("change-address", etc).errors()).contains("this machine is no node");
        Terminal.Outcome made = Terminal.run(
                "init",
                etc,
                "--data-dir=" + Files.createDirectory(root.resolve("data")),
                "--run-dir=" + root.resolve("run"),
                "--node-name=k01",
                "--runtime=simulated",
                "--ignore-preflight-errors=all",
                "--apiserver-advertise-address=127.0.0.2");
        assertThat(made.exitCode()).as(made.errors()).isZero();
        Path file = root.resolve("etc/node.conf");
        Files.writeString(file, "# mine\ntroupe.machine.address = 127.0.0.2\n", StandardOpenOption.APPEND);
        assertThat(Terminal.run("change-address", etc).output()).contains("is 127.0.0.2 already");
        assertThat(Terminal.run("change-address", etc, "k01").errors()).contains("not an IPv4 address");
        assertThat(Terminal.run("change-address", etc, "--server=127.0.0.9:1").errors())
                .contains("is for workers");

        Terminal.Outcome changed = Terminal.run("change-address", etc, "127.0.0.3");
        assertThat(changed.exitCode()).as(changed.errors()).isZero();
        Config settings = NodeFile.settings(file);
        assertThat(settings.getString("troupe.machine.address")).isEqualTo("127.0.0.3");
        assertThat(settings.getString("pekko.remote.artery.canonical.hostname")).isEqualTo("127.0.0.3");
        assertThat(settings.getStringList("troupe.node.addresses")).containsExactly("127.0.0.3");
        assertThat(NodeConfig.from(settings).movedFile()).exists();
        assertThat(file).content().contains("# mine");
        assertThat(root.resolve("etc/admin.conf")).content().contains("server: https://127.0.0.3:6443");

        Files.writeString(root.resolve("etc/pki/journal"), "any\n");
        assertThat(Terminal.run("change-address", etc, "127.0.0.4").errors()).contains("Mount the disk");
        assertThat(file).content().doesNotContain("127.0.0.4");
    }

    @Test
    void givesAControlNodeAnEndpoint(@TempDir Path root) throws IOException {
        String etc = "--config-dir=" + root.resolve("etc");
        int port = FreePorts.next();
        Terminal.run(
                "init",
                etc,
                "--data-dir=" + root.resolve("data"),
                "--run-dir=" + root.resolve("run"),
                "--node-name=k01",
                "--runtime=simulated",
                "--ignore-preflight-errors=all",
                "--apiserver-bind-port=" + port,
                "--apiserver-advertise-address=127.0.0.1");
        Path file = root.resolve("etc/node.conf");
        String before = Files.readString(file);
        String announce = "--announce-endpoint";
        assertThat(Terminal.run("change-endpoint", etc, announce, "127.0.0.1:" + port)
                        .errors())
                .contains("that no machine has");
        assertThat(Terminal.run("change-endpoint", etc, announce, "192.0.2.90:" + port)
                        .errors())
                .contains("not in the network of");
        assertThat(Terminal.run("change-endpoint", etc, announce, "127.0.0.90:" + port)
                        .errors())
                .contains("a node has it");
        assertThat(file).hasContent(before);

        Terminal.Outcome changed = Terminal.run("change-endpoint", etc, "localhost:7443");
        assertThat(changed.exitCode()).as(changed.errors()).isZero();
        assertThat(changed.output()).contains("only its own files were changed");
        JoiningSettings settings = JoiningSettings.from(NodeFile.settings(file));
        assertThat(settings.endpoint()).isEqualTo("localhost:7443");
        assertThat(settings.announced()).isFalse();
        assertThat(settings.certificateNames()).containsExactly("10.96.0.1", "localhost");
        assertThat(root.resolve("etc/admin.conf")).content().contains("server: https://localhost:7443\n");
    }
}
