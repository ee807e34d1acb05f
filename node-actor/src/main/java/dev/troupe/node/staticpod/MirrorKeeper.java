package dev.troupe.node.staticpod;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.node.plan.staticpod.MirrorPlan;
import dev.troupe.node.plan.staticpod.StaticPod;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.pod.MirrorPods;
import dev.troupe.protocol.time.BackOff;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Keeps one mirror pod in the API for each static pod, and deletes this node's other mirror pods. It has one write in
 * flight for each name, and repeats a write only after a pause. A node without either kind of pod has no timer.
 */
final class MirrorKeeper extends AbstractBehavior<MirrorKeeper.Command> {
    private static final FailureLog FAILURES =
            new FailureLog(LoggerFactory.getLogger(MirrorKeeper.class), "node-agent");
    private static final BackOff PAUSES = new BackOff(Duration.ofSeconds(1), Duration.ofSeconds(16));

    private final TimerScheduler<Command> timers;
    private final Parts parts;
    private final Consumer<Change> listener;
    private final ChangeFeed.Subscription subscription;
    private final Set<ResourceKey> writing = new HashSet<>();
    private final Map<ResourceKey, Attempt> attempts = new HashMap<>();

    /** Messages of this actor. */
    sealed interface Command {}

    private record Reconcile(ResourceKey key) implements Command {}

    private record Wrote(ResourceKey key, @Nullable Throwable failure) implements Command {}

    /** @param revisions of the static pod and of its mirror, 0 for none */
    private record Attempt(List<Long> revisions, int count, Instant notBefore) {}

    /** @param feed the cluster's own */
    record Parts(String node, StaticPodStore store, ChangeFeed feed, ObjectClient objects, InstantSource clock) {}

    static Behavior<Command> create(Parts parts) {
        Behavior<Command> keeper =
                Behaviors.setup(context -> Behaviors.withTimers(timers -> new MirrorKeeper(context, timers, parts)));
        return Behaviors.supervise(keeper).onFailure(BackOff.HOST.restart());
    }

    private MirrorKeeper(ActorContext<Command> context, TimerScheduler<Command> timers, Parts parts) {
        super(context);
        this.timers = timers;
        this.parts = parts;
        ActorRef<Command> self = context.getSelf();
        this.listener = change -> self.tell(new Reconcile(change.object().key()));
        this.subscription = parts.feed().subscribe(mirrors(), 0, listener::accept);
        parts.store().follow(listener);
    }

    private FeedFilter mirrors() {
        return FeedFilter.of(Resources.PODS).onNode(parts.node()).matching(MirrorPods::is);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Command.class, this::on)
                .onSignal(PostStop.class, stopped -> closed())
                .onSignal(PreRestart.class, restart -> closed())
                .build();
    }

    private Behavior<Command> closed() {
        subscription.close();
        parts.store().unfollow(listener);
        return this;
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case Reconcile(var key) -> reconcile(key);
            case Wrote(var key, var failure) -> {
                writing.remove(key);
                if (failure != null) {
                    FAILURES.warn("write the mirror pod", key, failure);
                }
                reconcile(key);
            }
        }
        return this;
    }

    private void reconcile(ResourceKey key) {
        if (writing.contains(key)) {
            return;
        }
        StoredObject pod = parts.store().all().stream()
                .map(StaticPod::object)
                .filter(object -> object.key().equals(key))
                .findFirst()
                .orElse(null);
        StoredObject mirror = parts.feed().find(key).filter(mirrors()::test).orElse(null);
        Optional<StoredObject> node = parts.feed().find(ResourceKey.clusterScoped(Resources.NODES, parts.node()));
        Instant now = parts.clock().instant();
        Optional<WriteRequest> next =
                node.flatMap(owner -> MirrorPlan.next(pod, mirror, owner, WriteOptions.internal("node-agent", now)));
        if (next.isPresent()) {
            write(next.get(), List.of(pod == null ? 0 : pod.revision(), mirror == null ? 0 : mirror.revision()), now);
            return;
        }
        attempts.remove(key);
        if (node.isEmpty() && (pod != null || mirror != null)) {
            timers.startSingleTimer(new Reconcile(key), PAUSES.first());
        }
    }

    private void write(WriteRequest request, List<Long> revisions, Instant now) {
        ResourceKey key = request.key();
        Attempt last = attempts.get(key);
        int count = 1;
        if (last != null && last.revisions().equals(revisions)) {
            if (now.isBefore(last.notBefore())) {
                // The write has failed, or the feed does not show it yet.
                timers.startSingleTimer(new Reconcile(key), Duration.between(now, last.notBefore()));
                return;
            }
            count = last.count() + 1;
        }
        attempts.put(key, new Attempt(revisions, count, now.plus(PAUSES.after(count))));
        writing.add(key);
        getContext().pipeToSelf(parts.objects().write(request), (_, failure) -> new Wrote(key, failure));
    }
}
