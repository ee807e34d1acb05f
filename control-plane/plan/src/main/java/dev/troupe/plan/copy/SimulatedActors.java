package dev.troupe.plan.copy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import scala.concurrent.ExecutionContext;

/** An actor system that has no threads and no network: nothing happens except in the methods that let time pass. For one thread. */
public final class SimulatedActors implements AutoCloseable {
    private static final Config ACTORS = ConfigFactory.parseString("""
            pekko {
              loglevel = "OFF"
              stdout-loglevel = "OFF"
              log-dead-letters = off
              use-slf4j = off
              extensions = []
              library-extensions = []
              logger-startup-timeout = 1m
              actor.provider = local
              actor.default-dispatcher.executor = default-executor
              actor.internal-dispatcher = pekko.actor.default-dispatcher
              actor.typed.library-extensions = []
              coordinated-shutdown.run-by-jvm-shutdown-hook = off
              scheduler.implementation = "%s"
            }""".formatted(SimulatedTime.class.getName()))
            .withFallback(ConfigFactory.defaultReference());

    private final WorkLoop loop;
    private final ActorSystem<CopyControllers.Command> system;
    private final SimulatedTime time;

    /** @param limit for all work together, as {@code nanos} counts it */
    public SimulatedActors(Instant start, Duration limit, LongSupplier nanos) {
        this.loop = new WorkLoop(limit, nanos);
        this.system = ActorSystem.create(
                CopyControllers.create(loop),
                "plan",
                BootstrapSetup.create(ACTORS).withDefaultExecutionContext(ExecutionContext.fromExecutor(loop)));
        loop.runUntilIdle();
        this.time = (SimulatedTime) system.classicSystem().scheduler();
        time.set(start);
    }

    public ActorSystem<?> system() {
        return system;
    }

    public SimulatedTime time() {
        return time;
    }

    WorkLoop loop() {
        return loop;
    }

    void tell(CopyControllers.Command command) {
        system.tell(command);
    }

    /** Makes {@link #pass} throw this, after the actor that runs now. */
    public void fail(RuntimeException cause) {
        loop.fail(cause);
    }

    /** Lets simulated time pass. */
    public void pass(Duration duration) {
        Instant end = time.instant().plus(duration);
        loop.runUntilIdle();
        while (time.instant().isBefore(end)) {
            time.advance(end);
            loop.runUntilIdle();
        }
    }

    /** The actor system has nothing to release: without its loop it is garbage. */
    @Override
    public void close() {
        loop.close();
    }
}
