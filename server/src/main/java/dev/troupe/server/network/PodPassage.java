package dev.troupe.server.network;

import dev.troupe.service.adapter.OtherFirewalls;
import dev.troupe.service.plan.FirewallExceptions;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds exceptions for pods' packets to other firewalls on this machine, which may start and stop at any time. */
final class PodPassage {
    private static final Logger LOG = LoggerFactory.getLogger(PodPassage.class);
    private static final Duration LOOK_INTERVAL = Duration.ofSeconds(30);

    private final FirewallExceptions passage;
    private final Set<String> told = new HashSet<>();

    private PodPassage(FirewallExceptions passage) {
        this.passage = passage;
    }

    static void keepOpen(ActorSystem<?> system, FirewallExceptions passage, Executor blocking) {
        PodPassage kept = new PodPassage(passage);
        system.scheduler()
                .scheduleWithFixedDelay(
                        Duration.ZERO, LOOK_INTERVAL, () -> blocking.execute(kept::open), system.executionContext());
    }

    private synchronized void open() {
        List<String> trouble = OtherFirewalls.open(passage);
        told.retainAll(trouble);
        trouble.stream().filter(told::add).forEach(LOG::warn);
    }
}
