package dev.troupe.simulator.cluster;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.simulator.Run;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The schedule of faults. Each run draws which kinds it has, so that some runs have many of one kind. */
final class FaultSchedule {
    private static final int MAX_FAULTS = 8;

    private enum Kind {
        LATE_FEED,
        SLOW_WRITES,
        LOST_MESSAGES,
        CRASHING_CONTROLLERS,
        TWO_INSTANCES,
        CONTROL_PLANE_AWAY,
        RESTORATION,
        CLOCK_JUMP,
        SLOW_NODE,
        NODE_CUT_OFF,
        WORKERS_CUT_OFF,
        AGENT_CRASH,
        POWER_CUT
    }

    private final World world;
    private final Journal journal;
    private final ControlPlane control;
    private final Leases leases;
    private final List<WorkerMachine> workers;
    private final Runnable restored;
    private Duration lastEnd = Duration.ZERO;

    FaultSchedule(
            World world,
            Journal journal,
            ControlPlane control,
            Leases leases,
            List<WorkerMachine> workers,
            Runnable restored) {
        this.world = world;
        this.journal = journal;
        this.control = control;
        this.leases = leases;
        this.workers = workers;
        this.restored = restored;
    }

    /** Lets faults begin within the period. */
    void schedule(Run run, Duration period) {
        RandomGenerator mix = world.random("faults");
        List<Kind> kinds = Stream.generate(() -> world.oneOf(List.of(Kind.values()), "faults"))
                .limit(1 + mix.nextInt(5))
                .toList();
        int count = 1 + mix.nextInt(MAX_FAULTS);
        for (int i = 1; i <= count; i++) {
            int number = i;
            String stream = "fault/" + number;
            Kind kind = world.oneOf(kinds, stream);
            WorkerMachine worker = world.oneOf(workers, stream);
            ControlNode node = world.oneOf(control.nodes(), stream);
            // Pods are evicted from a node that is lost for five minutes.
            boolean isLong = kind.compareTo(Kind.NODE_CUT_OFF) >= 0
                    && world.random(stream).nextInt(8) == 0;
            Duration time = world.upTo(Duration.ofSeconds(50), stream).plusSeconds(isLong ? 300 : 1);
            world.after(world.upTo(period, stream), () -> {
                String where = kind.compareTo(Kind.SLOW_NODE) >= 0 ? worker.name() : node.name();
                if (run.fault(number, world.elapsed(), kind + " (" + where + ") for " + time.toSeconds() + " s")) {
                    Runnable end = begin(kind, worker, node, time, stream);
                    lastEnd = Collections.max(List.of(lastEnd, world.elapsed().plus(time)));
                    world.after(time, () -> {
                        world.trace(() -> "fault " + number + " ends");
                        end.run();
                    });
                }
            });
        }
    }

    /** Whether all faults that have begun have ended. */
    boolean areOver() {
        return lastEnd.compareTo(world.elapsed()) < 0;
    }

    /** Returns what ends the fault. */
    private Runnable begin(Kind kind, WorkerMachine worker, ControlNode node, Duration time, String stream) {
        return switch (kind) {
            case LATE_FEED -> during(on -> node.view().lag(on ? Duration.ofSeconds(8) : null));
            case SLOW_WRITES -> during(on -> node.link().delay(on ? Duration.ofSeconds(4) : null));
            case LOST_MESSAGES ->
                during(on -> {
                    control.nodes().forEach(each -> each.link().lose(on ? 0.2 : 0));
                    worker.link().lose(on ? 0.2 : 0);
                    journal.allocator().lose(on ? 0.3 : 0);
                });
            case CRASHING_CONTROLLERS -> during(on -> control.crashAfterWrites(on ? 0.25 : 0));
            case TWO_INSTANCES -> once(() -> control.overlap(time.dividedBy(5), world.random(stream)));
            case CONTROL_PLANE_AWAY -> during(on -> runControlPlane(!on));
            case RESTORATION -> restoration();
            case CLOCK_JUMP ->
                once(() ->
                        world.moveClock(Duration.ofSeconds(world.random(stream).nextLong(-600, 3600))));
            case SLOW_NODE -> during(on -> worker.slowDown(on ? Duration.ofSeconds(4) : null));
            case NODE_CUT_OFF -> during(on -> worker.connect(!on));
            case WORKERS_CUT_OFF -> during(on -> workers.forEach(each -> each.connect(!on)));
            case AGENT_CRASH -> {
                worker.endAgent();
                yield worker::startAgent;
            }
            case POWER_CUT -> {
                worker.cutPower();
                yield worker::startAgent;
            }
        };
    }

    private static Runnable during(Consumer<Boolean> fault) {
        fault.accept(true);
        return () -> fault.accept(false);
    }

    private static Runnable once(Runnable fault) {
        fault.run();
        return () -> {};
    }

    private void runControlPlane(boolean on) {
        if (on != control.isRunning()) {
            leases.forget();
            control.run(on);
        }
    }

    /** Makes a backup now. The end of the fault restores it. */
    Runnable restoration() {
        Map<ResourceKey, StoredObject> backup = journal.feed().all();
        return () -> {
            runControlPlane(false);
            Duration restart = Duration.ofSeconds(10);
            lastEnd = Collections.max(List.of(lastEnd, world.elapsed().plus(restart)));
            world.after(restart, () -> {
                runControlPlane(false);
                journal.restore(backup);
                restored.run();
                runControlPlane(true);
            });
        };
    }
}
