package dev.troupe.controller;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.controller.Controller.SelfChanged;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.TroupeState;
import dev.troupe.protocol.object.UnreadableObjects;
import dev.troupe.protocol.simulation.SimulatedClock;
import dev.troupe.protocol.time.BackOff;
import dev.troupe.protocol.time.DurationLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The actor of every controller: it follows the change feed and reconciles the changed keys, each with its own
 * back-off. A key is reconciled again only when the view contains all previous writes for it. So a reconciliation never
 * acts on a view without its own writes, and need not remember expected changes.
 *
 * @param <K> identifies an object, or a group of objects that are reconciled together
 */
public final class ReconcileLoop<K> extends AbstractBehavior<ReconcileLoop.Message> {
    private static final Logger LOG = LoggerFactory.getLogger(ReconcileLoop.class);

    /** Limit of concurrent reconciliations, so that a start does not overload the journal. */
    private static final int AT_ONCE = 64;

    private static final Object DUE = "due";
    private static final long TIMER_TOLERANCE_NANOS = 1_000_000;
    private final Controller.Context context;
    private final TimerScheduler<Message> timers;
    private final Reconciler<K> reconciler;
    private final WorkQueue<K> queue;
    private final ReconcilePermits turns;
    private final Informer informer;
    private final FailureLog failures;
    private final ObjectFailures objectFailures;
    private final LimitedWork limited;
    private final ViewProgress view = new ViewProgress();
    /** Reconciliations whose writes are not in the view yet. */
    private final Map<K, ReconcileResult> unseen = new HashMap<>();

    /** The objects whose last change the reconciler could not take. */
    private final Map<ResourceKey, StoredObject> unreadable = new HashMap<>();

    /** False while the filters for the controller's own object are unknown, so that its view may lack objects. */
    private boolean hasFilters = true;

    private int running;
    private long highestUnseen;
    private boolean awaitsFeed;
    private boolean synced;
    private boolean finished;
    private long wakesAtNanos;

    /** Messages of this actor. It sends most of them itself. */
    public sealed interface Message permits Requested, HealthQuery, Told, Heard, Written, Reconciled, Paused, Due {}

    /** Requests a reconciliation for a reason outside the change feed. */
    public record Requested(Object key) implements Message {}

    private record Told(StoredObject self) implements Message {}

    private record Heard(Informer.Event event) implements Message {}

    private record Written(long revision) implements Message {}

    private record Reconciled(Object key, ReconcileResult result) implements Message {}

    private record Paused(Object key, ReconcileResult result) implements Message {}

    private record Due() implements Message {}

    /** Creates a controller that runs once in the cluster. */
    public static <K> Behavior<Message> create(Controller.Context context, Reconciler<K> reconciler) {
        return create(context, reconciler, new ReconcilePermits());
    }

    private static <K> Behavior<Message> create(
            Controller.Context context, Reconciler<K> reconciler, ReconcilePermits turns) {
        return Behaviors.setup(actor ->
                Behaviors.withTimers(timers -> new ReconcileLoop<>(actor, context, timers, reconciler, turns)));
    }

    /** Creates a controller that runs beside the entity of its object. */
    public static Behavior<SelfChanged> forObject(
            ResourceKey key, Controller.Context context, ObjectReconciler reconciler) {
        return forObject(key, context, reconciler, new ReconcilePermits());
    }

    /** Creates a controller of one object that takes turns with the others of a kind with many objects and writes. */
    public static Behavior<SelfChanged> forObject(
            ResourceKey key, Controller.Context context, ObjectReconciler reconciler, ReconcilePermits turns) {
        return Behaviors.transformMessages(
                SelfChanged.class,
                create(context, new OwnObject(key, context.feed(), reconciler), turns),
                builder -> builder.match(SelfChanged.class, changed -> new Told(changed.object())));
    }

    private ReconcileLoop(
            ActorContext<Message> actor,
            Controller.Context context,
            TimerScheduler<Message> timers,
            Reconciler<K> reconciler,
            ReconcilePermits turns) {
        super(actor);
        this.turns = turns;
        this.context = context;
        this.timers = timers;
        this.reconciler = reconciler;
        this.failures = new FailureLog(LOG, reconciler.name());
        this.objectFailures = new ObjectFailures(reconciler.name(), context.events());
        this.limited = new LimitedWork(context.feed(), context.clock());
        this.queue = new WorkQueue<>(reconciler.name(), BackOff.DEFAULT, context.clock());
        ActorRef<Message> me = actor.getSelf();
        this.informer = Informer.create(context.feed(), event -> me.tell(new Heard(event)));
        follow();
    }

    @Override
    public Receive<Message> createReceive() {
        return newReceiveBuilder()
                .onMessage(Message.class, this::receive)
                .onSignal(PostStop.class, stop -> stopped())
                .onSignal(PreRestart.class, restart -> stopped())
                .build();
    }

    private Behavior<Message> stopped() {
        turns.leave(this);
        informer.close();
        queue.close();
        reconciler.stopped();
        return this;
    }

    private Behavior<Message> receive(Message message) {
        long before = view.revision();
        switch (message) {
            case Told(StoredObject self) -> told(self);
            case Requested(Object key) -> request(key);
            case Heard(Informer.Event event) -> heard(event);
            case Written(long revision) -> written(revision);
            case Reconciled(Object key, ReconcileResult result) -> reconciled(key, result);
            case Paused(Object key, ReconcileResult result) -> release(key, result);
            case Due due -> {}
            case HealthQuery query -> query.answer().accept(problem());
        }
        if (!unseen.isEmpty() && view.revision() > before) {
            endSeen();
        }
        work();
        return this;
    }

    private Optional<String> problem() {
        if (!synced) {
            return HealthQuery.LOADING;
        }
        // Waiting would not bring such an object back, and the node must be ready for the repair.
        boolean lacksOwnState = context.feed().unreadable().stream().anyMatch(TroupeState::contains);
        Optional<String> unfinished = finished || lacksOwnState ? Optional.empty() : reconciler.unfinished();
        finished = unfinished.isEmpty();
        return unfinished;
    }

    @SuppressWarnings("unchecked") // the sender knows the reconciler's type of keys
    private void request(Object key) {
        queue.add((K) key);
    }

    private void told(StoredObject self) {
        hasFilters = objectFailures.attempt("read", self, () -> {
            reconciler.told(self, queue::add);
            follow();
        });
    }

    private void follow() {
        view.expect(informer.follow(reconciler.watched()));
    }

    private void heard(Informer.Event event) {
        view.told(event);
        if (event instanceof Informer.Event.Changed(int filter, Change change)) {
            changed(change);
            if (reconciler.watchesOthers()) {
                follow();
            }
        }
    }

    /** An object that cannot be parsed must not stop the others; it is processed again after its next change. */
    private void changed(Change change) {
        StoredObject object = change.object();
        boolean isRead = objectFailures.attempt("read", object, () -> reconciler.changed(change, queue::add));
        if (isRead || change.type() == Change.Type.DELETED) {
            unreadable.remove(object.key());
        } else {
            unreadable.put(object.key(), object);
        }
    }

    private void endSeen() {
        long revision = view.revision();
        unseen.entrySet().removeIf(entry -> {
            boolean seen = entry.getValue().revision() <= revision;
            if (seen) {
                end(entry.getKey(), entry.getValue());
            }
            return seen;
        });
    }

    @SuppressWarnings("unchecked") // the key came from the queue
    private void reconciled(Object named, ReconcileResult result) {
        K key = (K) named;
        if (--running == 0) {
            turns.leave(this);
        }
        reconciler.reconciled(key, result, queue::add);
        if (result.revision() <= view.revision()) {
            end(key, result);
        } else {
            unseen.put(key, result);
            highestUnseen = Math.max(highestUnseen, result.revision());
            awaitFeed();
        }
    }

    /** One wait for all keys, because each ends with a message from every filter. */
    private void awaitFeed() {
        if (!awaitsFeed) {
            awaitsFeed = true;
            long revision = highestUnseen;
            ActorRef<Message> me = getContext().getSelf();
            context.feed().await(revision).whenComplete((done, failure) -> me.tell(new Written(revision)));
        }
    }

    private void written(long revision) {
        awaitsFeed = false;
        informer.requestBookmarks();
        if (highestUnseen > revision) {
            awaitFeed();
        }
    }

    private void end(K key, ReconcileResult result) {
        Duration pause = reconciler.pause(key);
        if (pause.isPositive()) {
            timers.startSingleTimer(new Paused(key, result), pause);
        } else {
            release(key, result);
        }
    }

    @SuppressWarnings("unchecked") // the key came from the queue
    private void release(Object named, ReconcileResult result) {
        K key = (K) named;
        if (result.failed()) {
            queue.failed(key);
            return;
        }
        queue.succeeded(key);
        if (result.again() != null) {
            queue.addAfter(key, DurationLimits.delay(result.again()));
        }
    }

    private void work() {
        if (!hasFilters || !view.complete()) {
            return;
        }
        if (!synced) {
            synced = true;
            reconciler.synced(queue::add);
        }
        ActorRef<Message> me = getContext().getSelf();
        while (running < AT_ONCE && queue.hasDue() && turns.enter(this, () -> me.tell(new Due()))) {
            K key = Objects.requireNonNull(queue.take());
            running++;
            reconcile(key)
                    .whenComplete((result, failure) ->
                            me.tell(new Reconciled(key, failure == null ? result : failed(key, failure))));
        }
        Duration wait = queue.untilDue();
        if (wait != null) {
            wakeAfter(DurationLimits.delay(wait));
        }
    }

    /** Keeps a timer that is early enough, because each message would replace it. */
    private void wakeAfter(Duration wait) {
        long now = context.clock() instanceof SimulatedClock simulated ? simulated.nanoTime() : System.nanoTime();
        long at = now + wait.toNanos();
        if (!timers.isTimerActive(DUE) || wakesAtNanos - at > TIMER_TOLERANCE_NANOS) {
            wakesAtNanos = at;
            timers.startSingleTimer(DUE, new Due(), wait);
        }
    }

    private CompletionStage<ReconcileResult> reconcile(K key) {
        try {
            for (StoredObject object : unreadableObjects()) {
                if (reconciler.dependsOn(key, object)) {
                    throw new IllegalStateException("it waits until " + object.key() + " can be read");
                }
            }
            // Another kind of key may stand for all objects, whose work has no limit.
            return key instanceof ResourceKey object
                    ? limited.call(object, () -> reconciler.reconcile(key))
                    : reconciler.reconcile(key);
        } catch (RuntimeException | StackOverflowError e) {
            report(key, e);
            return CompletableFuture.completedFuture(ReconcileResult.FAILED);
        }
    }

    /** Called on any thread. */
    private ReconcileResult failed(K key, Throwable failure) {
        if (ObjectWriter.isExpected(failure)) {
            LOG.debug("{}: cannot reconcile {}: {}", reconciler.name(), key, Failures.text(failure));
        } else if (Failures.cause(failure) instanceof ApiException) {
            failures.warn("reconcile", key, failure); // controllers have their own events for refused writes
        } else {
            report(key, failure);
        }
        return ReconcileResult.FAILED;
    }

    /** Those that the reconciler has failed on, and placeholders for those that the feed could not decode. */
    private List<StoredObject> unreadableObjects() {
        List<StoredObject> all = new ArrayList<>(unreadable.values());
        context.feed().unreadable().forEach(key -> all.add(UnreadableObjects.placeholder(key)));
        return all;
    }

    /** Called on any thread. */
    private void report(K key, Throwable failure) {
        Optional<StoredObject> object =
                key instanceof ResourceKey named ? context.feed().find(named) : Optional.empty();
        object.ifPresentOrElse(
                found -> objectFailures.report("reconcile", found, failure),
                () -> failures.warn("reconcile", key, failure));
    }
}
