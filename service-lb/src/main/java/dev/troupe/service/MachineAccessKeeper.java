package dev.troupe.service;

import dev.troupe.api.IpAddress;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.protocol.network.PeerMachine;
import dev.troupe.service.adapter.LabelledAddresses;
import dev.troupe.service.plan.MachineAccess;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.LoggerFactory;

/** Tells the node's tables the addresses of the machines, which can change at any time. */
public final class MachineAccessKeeper {
    private static final FailureLog FAILURES =
            new FailureLog(LoggerFactory.getLogger(MachineAccessKeeper.class), "packet-rules");
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

    private final MachineAccess configured;
    private final NodePacketRules packets;

    /** @param configured the ports, and the addresses that are known without asking the machine or the cluster */
    public MachineAccessKeeper(MachineAccess configured, NodePacketRules packets) {
        this.configured = configured;
        this.packets = packets;
    }

    /** Checks at once, and then at intervals. */
    public void start(ActorSystem<?> system, Reachability reachability, Executor blocking) {
        Runnable check = () -> blocking.execute(() -> check(reachability.machines()));
        system.scheduler().scheduleWithFixedDelay(Duration.ZERO, CHECK_INTERVAL, check, system.executionContext());
    }

    /** Blocks until the tables have the present addresses. The next check repeats what has failed. */
    public synchronized void check(List<PeerMachine> otherNodes) {
        try {
            Set<IpAddress> own = new HashSet<>(LabelledAddresses.ofTheMachine());
            own.removeAll(configured.others());
            own.addAll(configured.own());
            Set<IpAddress> others = new HashSet<>(configured.others());
            otherNodes.forEach(machine -> others.add(machine.address()));
            packets.protect(new MachineAccess(own, others, configured.tcpPorts(), configured.udpPorts()))
                    .toCompletableFuture()
                    .join();
        } catch (UncheckedIOException | CompletionException e) {
            FAILURES.warn("protect", "the machine's own addresses", e);
        }
    }
}
