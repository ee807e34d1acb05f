package dev.troupe.consistencytests.fault;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Random faults; every kind occurs once before any is repeated. */
public final class Faults {
    private final ChaosCluster cluster;
    private final Random random;
    private final Deque<FaultKind> left = new ArrayDeque<>();
    private final @Nullable Duration duration;
    private final long began = System.nanoTime();
    private boolean drawn;

    /** @param duration after which no fault begins; null for one fault of each kind */
    public Faults(ChaosCluster cluster, Random random, @Nullable Duration duration) {
        this.duration = duration;
        this.cluster = cluster;
        this.random = random;
    }

    public boolean areOver() {
        return duration == null ? drawn && left.isEmpty() : System.nanoTime() - began > duration.toNanos();
    }

    /** The next one, not yet started. */
    public Fault draw() {
        if (left.isEmpty()) {
            List<FaultKind> kinds = new ArrayList<>(List.of(FaultKind.values()));
            kinds.removeIf(kind -> !kind.fits(cluster.hasSharedDatabase()));
            Collections.shuffle(kinds, random);
            left.addAll(kinds);
        }
        drawn = true;
        return Fault.random(left.remove(), cluster, random);
    }
}
