package dev.troupe.certificates.rotation;

import dev.troupe.pki.CaFiles;
import dev.troupe.pki.CaRotation;
import dev.troupe.pki.Pki;
import dev.troupe.protocol.history.SecretEncryption;
import dev.troupe.protocol.join.CaRotationKeys;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.protocol.object.StoredObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * Extends a control node's last step of a CA rotation: Secrets get a new encryption key, which the old CA's key cannot
 * decrypt. That step begins only when every control node has stored the new CA's key. No key is changed or deleted, so
 * each action can be repeated.
 *
 * @param certificates the rest of this node's part
 * @param renewKey replaces the key for Secrets if a replaced CA decrypts it; blocks
 */
public record SecretKeyRenewal(CaRotationAgent.Part certificates, Path pki, Runnable renewKey, SecretEncryption secrets)
        implements CaRotationAgent.Part {
    private static final FailureLog FAILURES =
            new FailureLog(LoggerFactory.getLogger(SecretKeyRenewal.class), CaRotationAgent.COMPONENT);
    private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);

    @Override
    public void propose(StoredObject request) throws IOException {
        certificates.propose(request);
    }

    @Override
    public void follow(CaRotation rotation) throws IOException {
        certificates.follow(rotation);
        if (rotation.step() == CaRotation.Step.RETIRE) {
            Pki.withLock(pki, () -> CaFiles.wrapWithPresentKey(pki));
            renewKey.run();
        }
    }

    /** This comes later than the new key, so that it also finds the rows that were on their way with the old one. */
    @Override
    public void confirm(CaRotation rotation) {
        if (rotation.step() == CaRotation.Step.RETIRE) {
            renewKey.run();
            secrets.encryptAll().toCompletableFuture().join();
        }
    }

    /** Checks the key until {@code end} completes, because a restored backup brings the key of its time back. */
    public void start(CompletionStage<?> end) {
        ScheduledExecutorService thread = new ScheduledThreadPoolExecutor(
                1, Thread.ofVirtual().name("troupe-secret-key").factory());
        thread.scheduleWithFixedDelay(this::check, 0, CHECK_INTERVAL.toSeconds(), TimeUnit.SECONDS);
        end.whenComplete((_, _) -> thread.shutdown());
    }

    private void check() {
        try {
            if (Files.exists(pki.resolve(CaFiles.WRAPPING_KEY))) {
                renewKey.run();
            }
        } catch (RuntimeException e) {
            FAILURES.warn("renew the key for Secrets after", CaRotationKeys.CONFIG_MAP, e);
        }
    }
}
