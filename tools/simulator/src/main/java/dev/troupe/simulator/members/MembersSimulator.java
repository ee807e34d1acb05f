package dev.troupe.simulator.members;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.troupe.cluster.failover.MemberDowning;
import dev.troupe.persistence.journal.StartProgress;
import dev.troupe.persistence.replication.JournalGroup;
import dev.troupe.simulator.Run;
import dev.troupe.simulator.Simulator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Runs the members of a replicated journal. */
public final class MembersSimulator implements Simulator {
    @Override
    public String name() {
        return "members";
    }

    @Override
    public List<String> paths() {
        return Stream.of(MemberPath.values()).map(MemberPath::text).toList();
    }

    @Override
    public void simulate(Run run) {
        // The members' own lines have real times, and would drown the trace.
        for (String name : List.of(
                JournalGroup.class.getPackageName(), MemberDowning.class.getPackageName(), StartProgress.LOGGER)) {
            ((Logger) LoggerFactory.getLogger(name)).setLevel(Level.OFF);
        }
        try {
            // Virtual threads take turns much faster among themselves than with a thread of the kernel.
            CompletableFuture.runAsync(() -> simulateHere(run), Thread::startVirtualThread)
                    .join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private static void simulateHere(Run run) {
        Scenario scenario = new Scenario(run);
        try {
            scenario.simulate();
        } finally {
            scenario.agenda.close();
            scenario.shipping.close();
        }
    }
}
