package dev.troupe.nodeprocess;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.pki.Kubeconfig;
import dev.troupe.pki.Pki;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdminConfTest {
    @Test
    void onlyAMachinesMissingFileIsWritten(@TempDir Path etc) throws IOException {
        Path certificates = Files.createDirectory(etc.resolve("pki"));
        Pki pki = Pki.open(certificates, List.of(), List.of(), Instant.now());
        AdminConf adminConf = new AdminConf(certificates, "api.test:6443", pki);
        Path file = etc.resolve("admin.conf");
        CompletableFuture<Void> end = new CompletableFuture<>();
        try {
            adminConf.keep(end);
            assertThat(file).as("in a local cluster").doesNotExist();

            Files.createFile(etc.resolve("node.conf"));
            adminConf.keep(end);
            assertThat(file)
                    .hasContent(Kubeconfig.text(
                            "troupe", "https://api.test:6443", pki.authority().self(), pki.admin()));

            Files.writeString(file, "edited");
            adminConf.keep(end);
            assertThat(file).hasContent("edited");
        } finally {
            end.complete(null);
        }
    }
}
