package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.Identity;
import dev.troupe.pki.Kubeconfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The options of {@code troupe user revoke}. */
class UserRevokeTest {
    @TempDir
    private Path directory;

    @Test
    void needsAUserOrACertificate() {
        assertThat(Terminal.run("user", "revoke").errors()).contains("NAME", "--certificate=FILE");
        assertThat(Terminal.run("user", "revoke", "alice", "--certificate=a").errors())
                .contains("mutually exclusive");
    }

    @Test
    void saysWhyAFileHasNoCertificate() throws Exception {
        Path file = Files.writeString(directory.resolve("alice.kubeconfig"), "users: []");
        assertThat(revoke(file)).contains("cannot read a certificate from " + file, "neither PEM nor a kubeconfig");
        assertThat(revoke(directory.resolve("missing"))).contains("No such file or directory");
    }

    @Test
    void readsPemAndKubeconfig() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create("test", Instant.now());
        Identity alice = authority.client("alice", List.of(), Instant.now());
        String kubeconfig =
                Kubeconfig.text("c", "alice", "https://c", authority.self().certificate(), alice);
        for (String content : List.of(alice.certificatePem(), kubeconfig)) {
            // The file is valid, so the next step fails: there is no cluster.
            assertThat(revoke(Files.writeString(directory.resolve("alice"), content)))
                    .contains("nowhere does not exist");
        }
    }

    private String revoke(Path certificate) {
        return Terminal.run("user", "revoke", "--certificate=" + certificate, "--kubeconfig=/nowhere")
                .errors();
    }
}
