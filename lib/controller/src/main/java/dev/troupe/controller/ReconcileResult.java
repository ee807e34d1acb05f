package dev.troupe.controller;

import dev.troupe.api.ApiException;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteResponse;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The result of a reconciliation.
 *
 * @param revision the highest revision that it wrote; the key is reconciled again when the view contains it
 * @param self the controller's own object as it was written, or null if it was not
 * @param again the delay after which to reconcile again without a change, or null for never
 * @param failed whether a write was refused. The reconciliation is then repeated with increasing delays
 */
public record ReconcileResult(
        long revision,
        @Nullable StoredObject self,
        @Nullable Duration again,
        boolean failed) {
    public static final ReconcileResult NOTHING = new ReconcileResult(0, null, null, false);
    public static final ReconcileResult FAILED = new ReconcileResult(0, null, null, true);

    /** Returns the result of a reconciliation that wrote nothing, or has nothing to wait for. */
    public static CompletionStage<ReconcileResult> nothing() {
        return CompletableFuture.completedFuture(NOTHING);
    }

    public static ReconcileResult wrote(WriteResponse written) {
        return new ReconcileResult(written.object().revision(), null, null, false);
    }

    /** Returns the result of a write to the controller's own object. The response has that object, so nothing is awaited. */
    public static ReconcileResult wroteSelf(WriteResponse written) {
        return new ReconcileResult(0, written.object(), null, false);
    }

    public static ReconcileResult again(@Nullable Duration after) {
        return new ReconcileResult(0, null, after, false);
    }

    /** Returns the result of a write, whether it succeeds or is refused. */
    public static CompletionStage<ReconcileResult> of(CompletionStage<WriteResponse> write) {
        return write.handle((written, refused) -> refused == null ? wrote(written) : refused(refused));
    }

    /**
     * Returns the result of a refused write. It is repeated, also if a role or a quota forbids it, because both can change. Only
     * an object that is gone and a namespace that is being deleted do not come back. A missing namespace may: controllers
     * start before the first ones exist.
     */
    public static ReconcileResult refused(Throwable refused) {
        ApiException refusal = ObjectWriter.refusal(refused);
        boolean gone = refusal.code() == 404 && !refusal.kind().equals(Resources.NAMESPACES);
        return gone || ObjectWriter.namespaceEnds(refusal) ? NOTHING : FAILED;
    }

    /** Completes when all stages have completed. */
    public static CompletionStage<ReconcileResult> all(Collection<CompletionStage<ReconcileResult>> parts) {
        CompletionStage<ReconcileResult> all = nothing();
        for (CompletionStage<ReconcileResult> part : parts) {
            all = all.thenCombine(part, ReconcileResult::and);
        }
        return all;
    }

    /** Combines both results. */
    public ReconcileResult and(ReconcileResult other) {
        Duration soonest =
                again == null || (other.again != null && other.again.compareTo(again) < 0) ? other.again : again;
        return new ReconcileResult(
                Math.max(revision, other.revision),
                other.self != null ? other.self : self,
                soonest,
                failed || other.failed);
    }
}
