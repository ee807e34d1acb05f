package dev.troupe.plan.copy;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.object.StoredObject;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.jspecify.annotations.Nullable;

/** The parent of a copy's controllers. Like an entity, it starts the controller of an object and tells it each change. */
final class CopyControllers extends AbstractBehavior<CopyControllers.Command> {
    private final WorkLoop loop;
    private final Map<ResourceKey, ActorRef<Controller.SelfChanged>> running = new HashMap<>();

    sealed interface Command {}

    /** Starts a controller that runs once in a cluster. */
    record Start(Behavior<?> behavior, Consumer<ActorRef<Object>> started) implements Command {}

    /** @param object null if it was deleted */
    record Follow(ResourceKey key, @Nullable StoredObject object, Controller controller, Controller.Context context)
            implements Command {}

    private CopyControllers(ActorContext<Command> context, WorkLoop loop) {
        super(context);
        this.loop = loop;
    }

    static Behavior<Command> create(WorkLoop loop) {
        return Behaviors.setup(context -> new CopyControllers(context, loop));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Start.class, this::start)
                .onMessage(Follow.class, this::follow)
                .onSignal(ChildFailed.class, this::failed)
                .onSignal(Terminated.class, _ -> this)
                .build();
    }

    private Behavior<Command> start(Start start) {
        start.started().accept(spawn(start.behavior()).unsafeUpcast());
        return this;
    }

    private Behavior<Command> follow(Follow follow) {
        StoredObject object = follow.object();
        if (object != null) {
            running.computeIfAbsent(
                            follow.key(),
                            key -> spawn(Behaviors.supervise(follow.controller().start(key, follow.context()))
                                    .onFailure(SupervisorStrategy.resume())))
                    .tell(new Controller.SelfChanged(object));
        } else if (running.containsKey(follow.key())) {
            getContext().stop(running.remove(follow.key()));
        }
        return this;
    }

    private <T> ActorRef<T> spawn(Behavior<T> behavior) {
        ActorRef<T> child = getContext().spawnAnonymous(behavior);
        getContext().watch(child);
        return child;
    }

    /** A plan without one of the controllers would be wrong. */
    private Behavior<Command> failed(ChildFailed failure) {
        loop.fail(new IllegalStateException("a controller of the simulated copy has failed", failure.getCause()));
        return this;
    }
}
