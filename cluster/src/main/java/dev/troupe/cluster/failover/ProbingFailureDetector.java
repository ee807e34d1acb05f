package dev.troupe.cluster.failover;

import com.typesafe.config.Config;
import dev.troupe.persistence.replication.TimeoutStretch;
import java.net.InetSocketAddress;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.event.EventStream;
import org.apache.pekko.remote.FailureDetector;
import org.apache.pekko.remote.FailureDetectorWithAddress;
import org.jspecify.annotations.Nullable;

/**
 * Pekko's failure detector for one other control node. After 0.75 s without a heartbeat it asks the node's machine:
 *
 * <ul>
 *   <li>no reply: the machine is lost, after 1.5 s
 *   <li>refused: the JVM has ended
 *   <li>accepted: the JVM is paused or busy, and gets 5 s; up to three times that if its heartbeats or this node's renewals have been late
 * </ul>
 *
 * <p>An observer that was late itself starts to count again. A node that was wrongly given up gets twice the time.
 */
public final class ProbingFailureDetector implements FailureDetector, FailureDetectorWithAddress {
    private final MachineProbes probes;
    private final TimeoutStretch lateness;
    private @Nullable InetSocketAddress machine;
    private boolean monitoring;
    private boolean givenUp;
    private long silentSince;
    private long lookedAt;

    /** Called by Pekko. */
    public ProbingFailureDetector(Config config, EventStream system) {
        this(MachineProbes.of(system));
    }

    public ProbingFailureDetector(MachineProbes probes) {
        this.probes = probes;
        this.lateness = new TimeoutStretch(probes::now);
    }

    @Override
    public synchronized void setAddress(String address) {
        machine = MachineProbes.socket(AddressFromURIString.parse(address));
    }

    @Override
    public synchronized boolean isMonitoring() {
        return monitoring;
    }

    @Override
    public synchronized void heartbeat() {
        if (machine != null) {
            probes.heard(machine);
            if (givenUp) {
                probes.wronglySuspected(machine);
            }
        }
        if (monitoring) {
            lateness.measured(probes.now() - silentSince, probes.firstProbe().toNanos());
        }
        monitoring = true;
        givenUp = false;
        silentSince = probes.now();
        lookedAt = silentSince;
    }

    @Override
    public synchronized boolean isAvailable() {
        InetSocketAddress address = machine;
        if (!monitoring || address == null) {
            return true;
        }
        long silent = probes.firstProbe().toNanos();
        long now = probes.now();
        if (now - lookedAt > silent && !givenUp) {
            silentSince = now;
            probes.heard(address);
        }
        lookedAt = now;
        long silence = now - silentSince;
        if (silence >= silent) {
            int patience = probes.wasWronglySuspected(address) ? 2 : 1;
            givenUp |= switch (probes.ask(address)) {
                case REFUSED -> true;
                case NONE -> silence >= patience * probes.patience(true).toNanos();
                case ACCEPTED, PENDING ->
                    silence
                            >= probes.patienceWithJvm(Math.max(patience, lateness.factor()))
                                    .toNanos();
            };
        }
        return !givenUp;
    }
}
