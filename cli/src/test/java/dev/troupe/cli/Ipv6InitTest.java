package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import dev.troupe.nodeprocess.settings.NodeFile;
import dev.troupe.pki.Identity;
import dev.troupe.pki.NodeIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files and commands of a first node with an IPv6 address. */
class Ipv6InitTest {

    @TempDir
    private Path root;

    private Terminal.Outcome init(String address, String... more) {
        List<String> words = new ArrayList<>(List.of(
                "init",
                "--config-dir=" + root.resolve("etc"),
                "--data-dir=" + root.resolve("data"),
                "--run-dir=" + root.resolve("run"),
                "--node-name=k01",
                "--runtime=simulated",
                "--ignore-preflight-errors=all",
                "--apiserver-advertise-address=" + address));
        words.addAll(List.of(more));
        return Terminal.run(words);
    }

    @Test
    void refusesWhatOthersCouldNotReach() {
        assertThat(init("fe80::1").errors()).contains("not an IP address at which others can reach a node");
        assertThat(init("2001:db8::81", "--pod-network-cidr=10.17.0.0/16", "--service-cidr=10.96.0.0/12")
                        .errors())
                .contains("pods reach the API by IPv4");
        assertThat(init("2001:db8::81", "--announce-endpoint", "--control-plane-endpoint=192.0.2.1")
                        .errors())
                .contains("with an IPv6 address");
        assertThat(root).isEmptyDirectory();
    }

    @Test
    void itGetsIpv6RangesAndKeepsItsFamily() throws IOException {
        String etc = "--config-dir=" + root.resolve("etc");
        Terminal.Outcome made =
                init("2001:DB8:0::81", "--control-plane-endpoint=[2001:db8::80]", "--announce-endpoint");

        assertThat(made.output()).as(made.errors()).contains("troupe join '[2001:db8::80]:6443' --token");
        Config settings = NodeFile.settings(root.resolve("etc/node.conf"));
        assertThat(settings.getString("troupe.machine.address")).isEqualTo("2001:db8::81");
        assertThat(settings.getString("pekko.remote.artery.canonical.hostname")).isEqualTo("[2001:db8::81]");
        assertThat(settings.getString("troupe.cluster.shared-address")).isEqualTo("2001:db8::80");
        assertThat(settings.getString("troupe.joining.pod-cidr")).isEqualTo("fd17::/56");
        assertThat(settings.getStringList("troupe.joining.certificate-names"))
                .containsExactly("2001:db8::80", "fd96::1");
        assertThat(NodeIdentity.addresses(Identity.readCertificate(root.resolve("etc/pki/node.crt"))))
                .containsExactly("2001:db8::81");
        assertThat(root.resolve("etc/admin.conf")).content().contains("server: https://[2001:db8::80]:6443");
        assertThat(Terminal.run("change-address", etc, "127.0.0.3").errors()).contains("not an IPv6 address");
    }
}
