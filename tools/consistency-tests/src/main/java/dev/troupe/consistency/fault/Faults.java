package dev.troupe.consistency.fault;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/** Random faults; every kind occurs once before any is repeated. */
public final class Faults {
    private final ChaosCluster cluster;
    private final Random random;
    private final Deque<FaultKind> left = new ArrayDeque<>();

    public Faults(ChaosCluster cluster, Random random) {
        this.cluster = cluster;
        this.random = random;
    }

    /** The next one, not yet started. */
    public Fault draw() {
        if (left.isEmpty()) {
            List<FaultKind> kinds = new ArrayList<>(List.of(FaultKind.values()));
            kinds.removeIf(kind -> !kind.fits(cluster.hasSharedDatabase()));
            Collections.shuffle(kinds, random);
            left.addAll(kinds);
        }
        return Fault.random(left.remove(), cluster, random);
    }
}
