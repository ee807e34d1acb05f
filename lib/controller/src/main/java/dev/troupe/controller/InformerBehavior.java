package dev.troupe.controller;

import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.jspecify.annotations.Nullable;

/**
 * Base class for actors that {@link Informer follow} resources. Stops the informer when the actor stops or restarts.
 * Answers {@link HealthQuery}. An exception at the change of an object does not restart the actor, which would meet the
 * same object again.
 *
 * @param <C> the messages of the actor
 */
public abstract class InformerBehavior<C> extends AbstractBehavior<C> {
    private final Class<C> commands;
    private final ObjectFailures failures;
    private @Nullable Informer following;

    /** The message that follows all existing objects, until it has arrived. */
    private @Nullable C awaited;

    /** A change of an object, with the actor's message for it. */
    private record Followed(StoredObject object, Object command) {}

    /** Creates an actor that reports failed changes in the log only. */
    protected InformerBehavior(ActorContext<C> context, Class<C> commands) {
        this(context, commands, EventRecorder.NONE);
    }

    /** @param events receives a warning about each object whose change fails */
    protected InformerBehavior(ActorContext<C> context, Class<C> commands, EventRecorder events) {
        super(context);
        this.commands = commands;
        this.failures = new ObjectFailures(WorkQueueMetrics.nameOf(getClass()), events);
    }

    /** See {@link Informer#begin}; call it once, after initializing everything that {@link #on} needs. */
    protected final void follow(ChangeFeed feed, List<String> resources, Function<Change, C> changed, C complete) {
        followWith(feed, resources.stream().map(FeedFilter::of).toList(), changed, complete);
    }

    /** See {@link Informer#begin}; call it once, after initializing everything that {@link #on} needs. */
    protected final void followWith(
            ChangeFeed feed, List<FeedFilter> filters, Function<Change, C> changed, C complete) {
        awaited = complete;
        ActorRef<Object> self = getContext().getSelf().unsafeUpcast();
        following = Informer.begin(
                feed, filters, self, change -> new Followed(change.object(), changed.apply(change)), complete);
    }

    /** See {@link Informer#follow}. Existing objects arrive as changes. Leave out no filter before the first objects are complete. */
    protected final void followOnly(List<FeedFilter> all) {
        if (following != null) {
            following.follow(all);
        }
    }

    /** Handles a message. */
    protected abstract void on(C command);

    /** Releases other resources when the actor stops or restarts. */
    protected void released() {}

    @Override
    public final Receive<C> createReceive() {
        return newReceiveBuilder()
                .onMessage(commands, this::received)
                .onAnyMessage(this::receivedOther)
                .onSignal(PostStop.class, stopped -> closed())
                .onSignal(PreRestart.class, restart -> closed())
                .build();
    }

    private Behavior<C> received(C command) {
        if (awaited != null && awaited.equals(command)) {
            awaited = null;
        }
        on(command);
        return this;
    }

    private Behavior<C> receivedOther(Object message) {
        if (message instanceof Followed(StoredObject object, Object command)) {
            try {
                on(commands.cast(command));
            } catch (HostLoop.StartFailed e) {
                throw e;
            } catch (RuntimeException | StackOverflowError e) {
                failures.report("read", object, e);
            }
            return this;
        }
        if (message instanceof HealthQuery query) {
            query.answer().accept(awaited == null ? Optional.empty() : HealthQuery.LOADING);
            return this;
        }
        return Behaviors.unhandled();
    }

    private Behavior<C> closed() {
        if (following != null) {
            following.close();
        }
        released();
        return this;
    }
}
