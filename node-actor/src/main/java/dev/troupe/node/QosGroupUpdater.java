package dev.troupe.node;

import dev.troupe.api.Failures;
import dev.troupe.node.pod.QosCgroups;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the {@link QosCgroups} in line with the node's pods. What fails is tried again with the next update. */
final class QosGroupUpdater {
    private static final Logger LOG = LoggerFactory.getLogger(QosGroupUpdater.class);

    private final NodeAgentSettings settings;
    private final QosCgroups groups;
    private final long memoryLimitBytes;
    private final LongSupplier burstableMilliCpu;
    private final Executor blocking;
    private long writtenMilliCpu = -1;
    private boolean limited;
    private boolean warned;

    /**
     * @param memoryBytes the node's capacity
     * @param burstableMilliCpu what the Burstable pods request now
     */
    QosGroupUpdater(NodeAgentSettings settings, long memoryBytes, LongSupplier burstableMilliCpu, Executor blocking) {
        this.settings = settings;
        this.groups = new QosCgroups(settings.cgroupMount(), settings.cgroupRoot());
        this.memoryLimitBytes = settings.reservedMemoryBytes() > 0 ? memoryBytes - settings.reservedMemoryBytes() : 0;
        this.burstableMilliCpu = burstableMilliCpu;
        this.blocking = blocking;
    }

    /** Returns at once. */
    void update() {
        if (!settings.cgroupRoot().isEmpty()) {
            blocking.execute(this::write);
        }
    }

    private synchronized void write() {
        try {
            long milliCpu = burstableMilliCpu.getAsLong();
            if (milliCpu != writtenMilliCpu) {
                groups.setWeights(milliCpu);
                writtenMilliCpu = milliCpu;
            }
            if (!limited) {
                groups.limitMemory(memoryLimitBytes);
                limited = true;
            }
            warned = false;
        } catch (IOException e) {
            if (!warned) {
                LOG.warn("cannot set up the control group {}, retrying: {}", settings.cgroupRoot(), Failures.text(e));
            }
            warned = true;
        }
    }
}
