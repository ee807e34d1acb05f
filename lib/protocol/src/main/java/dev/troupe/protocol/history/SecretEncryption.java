package dev.troupe.protocol.history;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Brings the stored rows of Secrets to the newest encryption key. */
public interface SecretEncryption {
    /** For a cluster in memory, which stores no rows. */
    SecretEncryption NONE = () -> CompletableFuture.completedFuture(0L);

    /**
     * Rewrites each row that has an older key or none, in the databases of all control nodes. Completes with the number of rewritten
     * rows, and fails if any database may still have such a row.
     */
    CompletionStage<Long> encryptAll();
}
