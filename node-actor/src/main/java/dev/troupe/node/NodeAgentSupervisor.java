package dev.troupe.node;

import dev.troupe.api.Failures;
import dev.troupe.protocol.time.BackOff;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Restarts a failed {@link NodeAgent} with a growing back-off. The new agent observes everything again, as after a
 * restart of the JVM. It has its own address, so no message for its predecessor reaches it.
 */
public final class NodeAgentSupervisor extends AbstractBehavior<NodeAgentSupervisor.Command> {

    private final NodeAgent.Parts parts;
    private final TimerScheduler<Command> timers;
    private @Nullable ActorRef<NodeAgent.Command> agent;
    private Instant begun = Instant.MIN;
    private Duration pause = BackOff.HOST.first();
    private int incarnation;
    private @Nullable CompletableFuture<Void> shutdown;
    private String failure = "";

    /** Messages of this actor. */
    public sealed interface Command {}

    /**
     * Health check: an agent that hangs does not answer.
     *
     * @param replyTo receives the reason why no agent manages the pods; "" if one does
     */
    public record Ping(ActorRef<String> replyTo) implements Command {}

    /**
     * The machine shuts down: the node becomes NotReady, stops its pods and starts nothing any more.
     *
     * @param done completed when the agent has done what it can; containers may be left for {@link ContainerShutdown}
     */
    public record ShutDown(CompletableFuture<Void> done) implements Command {}

    private record Start() implements Command {}

    /** Creates the supervisor; one for each JVM and runtime. */
    public static Behavior<Command> create(NodeAgent.Parts parts) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new NodeAgentSupervisor(context, timers, parts)));
    }

    private NodeAgentSupervisor(ActorContext<Command> context, TimerScheduler<Command> timers, NodeAgent.Parts parts) {
        super(context);
        this.parts = parts;
        this.timers = timers;
        start();
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Command.class, this::on)
                .onSignal(ChildFailed.class, this::failed)
                .onSignal(Terminated.class, ended -> this)
                .build();
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case Start start -> start();
            case ShutDown(var done) -> shutDown(done);
            case Ping ping -> {
                if (agent == null) {
                    ping.replyTo().tell("the node agent failed and will restart soon: " + failure);
                } else {
                    agent.tell(new NodeAgent.Ping(ping.replyTo()));
                }
            }
        }
        return this;
    }

    private void shutDown(CompletableFuture<Void> done) {
        if (shutdown != null) {
            shutdown.thenRun(() -> done.complete(null));
            return;
        }
        shutdown = done;
        if (agent == null) {
            done.complete(null);
        } else {
            agent.tell(new NodeAgent.ShutDown(done));
        }
    }

    private void start() {
        if (shutdown != null) {
            // A new agent would start the stopped containers again.
            shutdown.complete(null);
            return;
        }
        incarnation++;
        begun = parts.clock().instant();
        agent = getContext().spawn(NodeAgent.create(parts), "agent-" + incarnation);
        getContext().watch(agent);
    }

    private Behavior<Command> failed(ChildFailed signal) {
        agent = null;
        failure = Failures.text(signal.cause());
        if (parts.clock().instant().isAfter(begun.plus(BackOff.HOST.longest()))) {
            pause = BackOff.HOST.first();
        }
        getContext().getLog().error("the node agent failed, restarting it in {}", pause, signal.cause());
        timers.startSingleTimer(new Start(), pause);
        pause = BackOff.HOST.next(pause);
        return this;
    }
}
