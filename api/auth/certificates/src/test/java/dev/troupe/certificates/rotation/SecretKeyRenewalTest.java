package dev.troupe.certificates.rotation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.pki.CaFiles;
import dev.troupe.pki.CaRotation;
import dev.troupe.pki.Pki;
import dev.troupe.protocol.history.SecretEncryption;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretKeyRenewalTest {
    private final List<String> actions = new ArrayList<>();

    @TempDir
    private Path pki = Path.of("");

    private void step(CaRotation.Step step) throws IOException {
        X509Certificate ca = Pki.open(pki, List.of(), List.of(), Instant.now())
                .authority()
                .self()
                .certificate();
        SecretEncryption secrets = () -> {
            actions.add("encrypt");
            return CompletableFuture.completedFuture(0L);
        };
        SecretKeyRenewal renewal = new SecretKeyRenewal(_ -> {}, pki, () -> actions.add("renew"), secrets);
        CaRotation rotation = new CaRotation("id", step, ca, ca);
        renewal.follow(rotation);
        renewal.confirm(rotation);
    }

    @Test
    void onlyTheLastStepChangesTheKey() throws IOException {
        step(CaRotation.Step.TRUST);
        step(CaRotation.Step.SIGN);
        assertThat(actions).isEmpty();
        assertThat(pki.resolve(CaFiles.WRAPPING_KEY)).doesNotExist();

        step(CaRotation.Step.RETIRE);
        assertThat(actions).containsExactly("renew", "renew", "encrypt");
        assertThat(pki.resolve(CaFiles.WRAPPING_KEY)).hasSameTextualContentAs(pki.resolve(CaFiles.KEY));
    }
}
