package dev.troupe.persistence.replication;

import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The oldest control node has the API's address and the singletons. This decides whether it also gets the lead of the log and the
 * shards, so that a write makes no hop before it is replicated (ADR 122). Thread-safe.
 */
public final class ActiveNode {
    private static final Logger LOG = LoggerFactory.getLogger(ActiveNode.class);

    public static final long REPORT_MILLIS = 5000;

    /** For how long a reason must hold. */
    private static final int STEADY_REPORTS = 3;

    /** For how long a decision stands: ten minutes. */
    private static final int REST_REPORTS = 120;

    private static final double BUSY_CPU = 0.85;
    private static final double QUIET = 0.6;
    private static final double FULL_HEAP = 0.7;

    private final BooleanSupplier leads;
    private final DoubleSupplier lowestCpu;
    private double cpu;
    private boolean led;
    private int oldestFor;
    private int shortFor;
    private int spreadsFor;

    /** @param lowestCpu of the members that serve and have told their load */
    ActiveNode(BooleanSupplier leads, DoubleSupplier lowestCpu) {
        this.leads = leads;
        this.lowestCpu = lowestCpu;
    }

    /**
     * Takes this node's state.
     *
     * @param usedCpu the busy part of its processors
     * @param usedHeap the part of its heap that the last collection of old objects has left
     */
    public synchronized void report(boolean isOldest, double usedCpu, double usedHeap) {
        cpu = usedCpu;
        boolean leadsNow = isOldest && leads.getAsBoolean();
        // What has cost it the lead, such as a slow disk, would do so again.
        oldestFor = !isOldest ? 0 : led && !leadsNow ? -REST_REPORTS : oldestFor + 1;
        led = leadsNow;

        boolean isShort = usedHeap > FULL_HEAP || (usedCpu > BUSY_CPU && lowestCpu.getAsDouble() < QUIET);
        shortFor = isShort && isOldest ? shortFor + 1 : 0;
        if (shortFor >= STEADY_REPORTS && spreadsFor == 0) {
            LOG.info(
                    "the objects spread over all control nodes, because this one is short of {}",
                    usedHeap > FULL_HEAP ? "memory" : "processor time");
        }
        boolean staysBusy = spreadsFor > 0 && Math.max(usedCpu, usedHeap) > QUIET;
        spreadsFor = shortFor >= STEADY_REPORTS || staysBusy ? REST_REPORTS : Math.max(0, spreadsFor - 1);
    }

    /** A write waits for the disk of its entity's node, whoever leads. */
    synchronized void diskIsSlow() {
        spreadsFor = REST_REPORTS;
        oldestFor = -REST_REPORTS;
    }

    /** Whether this node can take all shards. */
    public synchronized boolean hasRoom() {
        return spreadsFor == 0;
    }

    synchronized boolean wantsLead() {
        return oldestFor >= STEADY_REPORTS;
    }

    synchronized double cpu() {
        return cpu;
    }
}
