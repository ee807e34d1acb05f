package dev.troupe.resource;

import dev.troupe.controller.InformerBehavior;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Subscribe;

/**
 * Wakes the entities of active kinds when a cluster starts or a member leaves, since controllers run only with their
 * entities. One instance runs in the cluster.
 */
public final class ControllerActivator extends InformerBehavior<ControllerActivator.Command> {
    /**
     * After the loss of a member, all entities are woken several times: a region that does not know about the loss yet
     * sends the first message to the lost node. Waking an entity twice does no harm.
     */
    private static final List<Duration> AFTER_A_LOSS =
            List.of(Duration.ofMillis(200), Duration.ofSeconds(1), Duration.ofSeconds(3), Duration.ofSeconds(8));

    private final ObjectSharding objects;
    private final ChangeFeed feed;
    private final Collection<String> resources;
    private final TimerScheduler<Command> timers;

    /** Messages of this actor. */
    public sealed interface Command {}

    private record Changed(Change change) implements Command {}

    private record Synced() implements Command {}

    private record MemberGone() implements Command {}

    private record WakeAll() implements Command {}

    /** @param resources the active kinds */
    public static Behavior<Command> create(ObjectSharding objects, ChangeFeed feed, Collection<String> resources) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new ControllerActivator(context, timers, objects, feed, resources)));
    }

    private ControllerActivator(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            ObjectSharding objects,
            ChangeFeed feed,
            Collection<String> resources) {
        super(context, Command.class);
        this.objects = objects;
        this.feed = feed;
        this.resources = resources;
        this.timers = timers;
        Cluster.get(context.getSystem())
                .subscriptions()
                .tell(Subscribe.create(
                        context.messageAdapter(ClusterEvent.MemberRemoved.class, removed -> new MemberGone()),
                        ClusterEvent.MemberRemoved.class));
        follow(feed, List.copyOf(resources), Changed::new, new Synced());
        // This actor may have moved here because a member was lost.
        wakeRepeatedly();
    }

    @Override
    protected void on(Command command) {
        switch (command) {
            case Changed(Change change) -> {
                if (change.previous() == null) {
                    objects.wake(change.object().key());
                }
            }
            case Synced() -> {}
            case MemberGone() -> wakeRepeatedly();
            case WakeAll() -> wakeAll();
        }
    }

    private void wakeRepeatedly() {
        for (Duration delay : AFTER_A_LOSS) {
            timers.startSingleTimer(delay, new WakeAll(), delay);
        }
    }

    private void wakeAll() {
        for (String resource : resources) {
            feed.list(FeedFilter.of(resource)).objects().forEach(object -> objects.wake(object.key()));
        }
    }
}
