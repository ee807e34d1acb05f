package dev.troupe.controller;

import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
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
 * Answers {@link HealthQuery}.
 *
 * @param <C> the messages of the actor
 */
public abstract class InformerBehavior<C> extends AbstractBehavior<C> {
    private final Class<C> commands;
    private @Nullable Informer following;

    /** The message that follows all existing objects, until it has arrived. */
    private @Nullable C awaited;

    protected InformerBehavior(ActorContext<C> context, Class<C> commands) {
        super(context);
        this.commands = commands;
    }

    /** See {@link Informer#begin}; call it once, after initializing everything that {@link #on} needs. */
    protected final void follow(ChangeFeed feed, List<String> resources, Function<Change, C> changed, C complete) {
        awaited = complete;
        following = Informer.begin(feed, resources, getContext().getSelf(), changed, complete);
    }

    /** See {@link Informer#beginWith}; call it once, after initializing everything that {@link #on} needs. */
    protected final void followWith(
            ChangeFeed feed, List<FeedFilter> filters, Function<Change, C> changed, C complete) {
        awaited = complete;
        following = Informer.beginWith(feed, filters, getContext().getSelf(), changed, complete);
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
                .onAnyMessage(this::asked)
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

    private Behavior<C> asked(Object message) {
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
