package dev.troupe.placement;

import dev.troupe.api.select.Taint;
import dev.troupe.api.select.Toleration;
import dev.troupe.protocol.time.DurationLimits;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Computes when a pod must leave a node with NoExecute taints. */
public final class Eviction {
    private Eviction() {}

    /**
     * The time at which the pod must be deleted; a time in the past for immediately, null if it may stay.
     *
     * @param firstSeen the start time of taints that have none
     */
    public static @Nullable Instant deadline(List<Toleration> tolerations, List<Taint> taints, Instant firstSeen) {
        Instant deadline = null;
        for (Taint taint : taints) {
            if (!taint.expels()) {
                continue;
            }
            Instant since = taint.addedAt() == null ? firstSeen : taint.addedAt();
            boolean tolerated = false;
            for (Toleration toleration : tolerations) {
                if (!toleration.tolerates(taint)) {
                    continue;
                }
                tolerated = true;
                if (toleration.seconds() != null) {
                    deadline = earlier(
                            deadline, since.plusSeconds(DurationLimits.seconds(Math.max(0, toleration.seconds()))));
                }
            }
            if (!tolerated) {
                return Instant.MIN;
            }
        }
        return deadline;
    }

    private static Instant earlier(@Nullable Instant one, Instant other) {
        return one == null || other.isBefore(one) ? other : one;
    }
}
