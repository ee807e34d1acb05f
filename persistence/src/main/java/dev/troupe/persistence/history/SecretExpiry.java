package dev.troupe.persistence.history;

import dev.troupe.protocol.history.KeepTimes;
import dev.troupe.protocol.history.SecretErasure;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/** Decides for one sweep which rows of Secrets lose their content. It must see them from the newest to the oldest. */
final class SecretExpiry {
    /** How soon a deletion is checked again if only the clock says that its time is over. */
    private static final Duration DOUBT = Duration.ofMinutes(1);

    private final Duration keep;
    private final Duration retention;
    private final Instant now;
    private final ToLongFunction<Duration> oldUpTo;
    private final Set<String> requests = new HashSet<>();
    private final Set<String> erased = new HashSet<>();
    private final Map<String, Instant> kept = new HashMap<>();

    /**
     * What a sweep knows of a row.
     *
     * @param isErased whether it has lost its content already
     * @param isPruned whether it is a deletion with the annotation {@link KeepTimes#PRUNED}
     */
    record Header(
            long revision,
            String persistenceId,
            Instant written,
            boolean isDeletion,
            boolean isErased,
            boolean isPruned) {}

    /** @param oldUpTo the newest revision that is older than a time, by more than the clock's word */
    SecretExpiry(Duration keep, Duration retention, Instant now, ToLongFunction<Duration> oldUpTo) {
        this.keep = keep;
        this.retention = retention;
        this.now = now;
        this.oldUpTo = oldUpTo;
    }

    /** Whether the row is to have no content. */
    boolean erases(Header row) {
        String name = row.persistenceId();
        if (SecretErasure.isRequest(name)) {
            requests.add(name);
        }
        if (row.isDeletion() && !erased.contains(name)) {
            if (isKept(row)) {
                Instant again = now.plus(time(row).compareTo(DOUBT) < 0 ? time(row) : DOUBT);
                kept.merge(
                        name,
                        until(row).isAfter(now) ? until(row) : again,
                        (one, other) -> one.isBefore(other) ? one : other);
            } else {
                erased.add(name);
            }
        }
        return erased.contains(name);
    }

    /** When the time of a deletion ends. */
    Instant until(Header deletion) {
        return deletion.written().plus(time(deletion));
    }

    private Duration time(Header deletion) {
        boolean isLonger = deletion.isPruned() && keep.compareTo(KeepTimes.PRUNED_SECRETS) < 0;
        return isLonger ? KeepTimes.PRUNED_SECRETS : keep;
    }

    /** An erasure that was interrupted is completed, also if the time has become longer since. */
    private boolean isKept(Header deletion) {
        return (keep.isPositive() || deletion.isPruned())
                && !deletion.isErased()
                && !SecretErasure.isRequest(deletion.persistenceId())
                && !requests.contains(SecretErasure.ALL.path())
                && !requests.contains(SecretErasure.of(deletion.revision()).path())
                && !isOver(deletion.revision(), deletion.written(), time(deletion));
    }

    /**
     * Asks the witnesses before the time is over too, because one of them counts from then. Those of the retention take longer
     * steps, so they get over the pauses of a cluster that is often switched off.
     */
    boolean isOver(long revision, Instant written, Duration time) {
        boolean isOld = revision <= oldUpTo.applyAsLong(time);
        return !written.plus(time).isAfter(now) && (isOld || revision <= oldUpTo.applyAsLong(retention));
    }

    /** The names with a kept deletion, and when each needs the next sweep. */
    Map<String, Instant> kept() {
        return kept;
    }
}
