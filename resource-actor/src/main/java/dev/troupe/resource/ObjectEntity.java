package dev.troupe.resource;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.journal.EntityJournal;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.RequestOrigin;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.protocol.time.BackOff;
import dev.troupe.resource.ObjectCommand.Reply;
import dev.troupe.resource.plan.AllocationRequest;
import dev.troupe.resource.plan.Decision;
import dev.troupe.resource.plan.ObjectEngine;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.ExtensibleBehavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.jspecify.annotations.Nullable;

/**
 * The entity of one API object: receives requests, decides with the engine of its kind, writes to the journal, and only
 * then replies. For an active kind it has a controller as its child.
 *
 * <p>It is not an {@code EventSourcedBehavior}: its state is its last entry, which is in memory, so a start needs no
 * replay (ADR 27).
 */
final class ObjectEntity extends ExtensibleBehavior<ObjectCommand> {
    private static final BackOff JOURNAL_RETRY = new BackOff(Duration.ofMillis(200), Duration.ofSeconds(5));
    private static final int DATABASE_RETRY_SECONDS = 1;

    /** Further messages are dropped. Clients send them again, and give up at their deadlines. */
    private static final int MOST_WAITING = 4096;

    /** For what the entity waits. */
    private enum Phase {
        /** The first message. */
        START,
        NOTHING,
        /** The decision or the allocated values of a write. Other writes wait, so that it stays valid. */
        DECISION,
        /** The last entry, or the commit of the next one. All messages wait. */
        JOURNAL,
        STOPPED
    }

    private final ActorContext<ObjectCommand> context;
    private final EntityContext<ObjectCommand> entity;
    private final EntityHost host;
    private final EntityController controller;
    private ActiveKind kind;
    private Phase phase = Phase.START;
    private @Nullable StoredObject object;
    private long entries;
    private int failures;

    /** Whether the object is being created without a look for earlier entries, as its name is probably new. */
    private boolean assumed;

    /** Most entities never need it. */
    private @Nullable Deque<ObjectCommand> waiting;

    static Behavior<ObjectCommand> create(EntityContext<ObjectCommand> entity, EntityHost host) {
        ActiveKind kind =
                host.kinds().apply(ResourceKey.parse(entity.getEntityId()).resource());
        return kind == null
                ? UnknownObject.create(entity)
                : Behaviors.setup(context -> new ObjectEntity(context, entity, kind, host));
    }

    private ObjectEntity(
            ActorContext<ObjectCommand> context,
            EntityContext<ObjectCommand> entity,
            ActiveKind kind,
            EntityHost host) {
        this.context = context;
        this.entity = entity;
        this.kind = kind;
        this.host = host;
        this.controller = new EntityController(context, entity);
    }

    @Override
    public Behavior<ObjectCommand> receive(TypedActorContext<ObjectCommand> same, ObjectCommand message) {
        if (phase == Phase.START) {
            start(message);
        }
        if (mustWait(message)) {
            keep(message);
        } else {
            handle(message);
            if (assumed && phase == Phase.NOTHING) {
                load(); // the write was refused, so still nobody has looked
            }
            handleWaiting();
        }
        return phase == Phase.STOPPED ? Behaviors.stopped() : Behaviors.same();
    }

    @Override
    public Behavior<ObjectCommand> receiveSignal(TypedActorContext<ObjectCommand> same, Signal signal) {
        if (signal instanceof PostStop) {
            host.readable().withdraw(object);
        }
        return Behaviors.same();
    }

    /** A query before each create would take as long as the write, which fails anyway if there was an entry. */
    private void start(ObjectCommand first) {
        if (first instanceof ObjectCommand.Write write
                && write.request() instanceof WriteRequest.Create create
                && !create.options().dryRun()
                && !kind.engine().isSlow() // others could read meanwhile
                && host.journal().isProbablyNew(entity.getEntityId())) {
            assumed = true;
            phase = Phase.NOTHING;
        } else {
            load();
        }
    }

    private boolean mustWait(ObjectCommand message) {
        return switch (phase) {
            case NOTHING -> false;
            // A stop waits too, otherwise the client whose write is being decided would never receive an answer.
            case DECISION -> message instanceof ObjectCommand.Write || message instanceof ObjectCommand.Stop;
            case START, JOURNAL, STOPPED -> !(message instanceof ObjectCommand.Own);
        };
    }

    private void keep(ObjectCommand message) {
        Deque<ObjectCommand> kept = waiting == null ? new ArrayDeque<>() : waiting;
        if (kept.size() < MOST_WAITING) {
            kept.add(message);
        }
        waiting = kept;
    }

    private void handleWaiting() {
        if (waiting == null) {
            return;
        }
        Iterator<ObjectCommand> kept = waiting.iterator();
        while (kept.hasNext() && phase != Phase.JOURNAL) {
            ObjectCommand next = kept.next();
            if (!mustWait(next)) {
                kept.remove();
                handle(next);
            }
        }
    }

    private void handle(ObjectCommand message) {
        switch (message) {
            case ObjectCommand.Read read -> read.replyTo().tell(read());
            case ObjectCommand.Write write -> write(write, Map.of());
            case ObjectCommand.Wake.INSTANCE -> {}
            case ObjectCommand.Stop.INSTANCE -> {
                controller.wakeElsewhere();
                phase = Phase.STOPPED;
            }
            case ObjectCommand.Load.INSTANCE -> load();
            case ObjectCommand.Loaded loaded -> loaded(loaded);
            case ObjectCommand.Claimed claimed -> claimed(claimed);
            case ObjectCommand.Released released -> {
                phase = Phase.NOTHING;
                released.client().tell(new ObjectCommand.Answered(released.written()));
            }
            case ObjectCommand.Decided decided -> decided(decided);
            case ObjectCommand.Committed committed -> committed(committed);
        }
    }

    /** Reads where this entity continues: usually at once, from memory. */
    private void load() {
        phase = Phase.JOURNAL;
        assumed = false;
        CompletableFuture<EntityJournal.LastEntry> last =
                host.journal().last(entity.getEntityId()).toCompletableFuture();
        if (last.state() == Future.State.SUCCESS) {
            continueAfter(last.resultNow());
        } else {
            context.pipeToSelf(last, ObjectCommand.Loaded::new);
        }
    }

    private void loaded(ObjectCommand.Loaded loaded) {
        if (loaded.last() == null) {
            failures++;
            context.scheduleOnce(JOURNAL_RETRY.after(failures), context.getSelf(), ObjectCommand.Load.INSTANCE);
        } else {
            continueAfter(loaded.last());
        }
    }

    private void continueAfter(EntityJournal.LastEntry last) {
        phase = Phase.NOTHING;
        failures = 0;
        entries = last.number();
        object = last.object();
        host.readable().publish(object);
        controller.follow(kind, object);
    }

    private Reply read() {
        if (!host.lease().valid()) {
            return new ObjectCommand.Unsure();
        }
        if (object == null) {
            passivate();
            return ObjectCommand.Refused.of(ApiException.notFound(kind.keyOf(entity.getEntityId())));
        }
        return new ObjectCommand.Found(object);
    }

    private void write(ObjectCommand.Write write, Map<String, String> granted) {
        if (!host.lease().valid()) {
            // The journal would refuse a stale write, but not a late decision.
            write.replyTo().tell(new ObjectCommand.Unsure());
            return;
        }
        WriteResponse done = host.executed().answer(write, object);
        if (done != null) {
            write.replyTo().tell(new ObjectCommand.Answered(done));
            return;
        }
        followDefinition();
        ObjectEngine engine = kind.engine();
        StoredObject before = object;
        Supplier<Decision> decision = () -> engine.decide(
                before, write.request(), granted, write.id(), host.clock().instant());
        if (engine.isSlow()) {
            phase = Phase.DECISION;
            Executor others = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
            context.pipeToSelf(
                    CompletableFuture.supplyAsync(decision, others),
                    (made, failure) -> new ObjectCommand.Decided(write, made, failure));
            return;
        }
        try {
            execute(write, decision.get());
        } catch (RuntimeException refusal) {
            refuse(write, refusal);
        }
    }

    private void decided(ObjectCommand.Decided decided) {
        phase = Phase.NOTHING;
        ObjectCommand.Write write = decided.write();
        if (!host.lease().valid()) {
            write.replyTo().tell(new ObjectCommand.Unsure());
        } else if (decided.decision() == null) {
            refuse(write, Failures.cause(Objects.requireNonNull(decided.failure())));
        } else {
            execute(write, decided.decision());
        }
    }

    private void refuse(ObjectCommand.Write write, Throwable failure) {
        if (failure instanceof ApiException refusal) {
            if (object == null) {
                passivate();
            }
            write.replyTo().tell(ObjectCommand.Refused.of(refusal));
            return;
        }
        context.getLog()
                .atError()
                .addKeyValue("requestId", RequestOrigin.idOf(write.request().options()))
                .setCause(failure)
                .log("unexpected error in a write to {}", write.request().key());
        write.replyTo().tell(ObjectCommand.Refused.of(ApiException.internal(failure.toString())));
    }

    private void execute(ObjectCommand.Write write, Decision decision) {
        switch (decision) {
            case Decision.Allocate claims -> claim(write, claims);
            case Decision.Answer(var answer) -> write.replyTo().tell(new ObjectCommand.Answered(answer));
            case Decision.Persist(var entry, var answer) -> {
                if (write.request().options().dryRun()) {
                    write.replyTo()
                            .tell(new ObjectCommand.Answered(object == null ? answer : answer.at(object.revision())));
                } else {
                    phase = Phase.JOURNAL;
                    host.readable().withdraw(object);
                    context.pipeToSelf(
                            host.journal().append(entry, entries + 1),
                            (done, failure) -> new ObjectCommand.Committed(write, entry, answer, failure));
                }
            }
        }
    }

    private void committed(ObjectCommand.Committed committed) {
        ActorRef<Reply> client = committed.write().replyTo();
        JournalEntry entry = committed.entry();
        Throwable failure = committed.failure();
        if (assumed && failure != null && Failures.cause(failure) instanceof EntityJournal.Outdated) {
            keep(committed.write());
            load();
            return;
        }
        if (failure != null) {
            client.tell(ObjectCommand.Refused.of(ApiException.unavailable(
                    "the change was not written: the journal is not available", DATABASE_RETRY_SECONDS)));
            load(); // another node may have written
            return;
        }
        phase = Phase.NOTHING;
        assumed = false;
        entries++;
        StoredObject before = object;
        object = entry.exists() ? entry.object() : null;
        host.readable().publish(object);
        controller.follow(kind, object);
        if (object == null || kind.isWrittenOnce()) {
            passivate();
        }
        WriteResponse written = committed.answer().at(entry.revision());
        host.executed().add(committed.write().id(), written, host.clock().instant());
        List<AllocationRequest> unused = kind.engine().released(before, object);
        if (unused.isEmpty()) {
            client.tell(new ObjectCommand.Answered(written));
        } else { // the client may give them to another object at once
            phase = Phase.DECISION;
            context.pipeToSelf(
                    kind.engine().allocator().release(entry.object().key(), unused),
                    (_, _) -> new ObjectCommand.Released(client, written));
        }
    }

    /** Allocates the values that the write needs. */
    private void claim(ObjectCommand.Write write, Decision.Allocate claims) {
        if (assumed) { // an existing object could lose its values
            keep(write);
            load();
            return;
        }
        phase = Phase.DECISION;
        context.pipeToSelf(
                Allocations.allocate(kind.engine().allocator(), write.request(), claims),
                (granted, failure) -> new ObjectCommand.Claimed(write, granted == null ? Map.of() : granted, failure));
    }

    private void claimed(ObjectCommand.Claimed claimed) {
        phase = Phase.NOTHING;
        Throwable failure = claimed.failure();
        if (failure == null) {
            write(claimed.write(), claimed.granted());
        } else {
            claimed.write().replyTo().tell(ObjectCommand.Refused.of(Allocations.refusal(failure)));
        }
    }

    /** The definition of a custom kind may have changed since the last write. */
    private void followDefinition() {
        if (kind.definition().custom() != null) {
            ActiveKind current = host.kinds().apply(kind.definition().resource());
            kind = current == null ? kind : current;
        }
    }

    private void passivate() {
        entity.getShard().tell(new ClusterSharding.Passivate<>(context.getSelf()));
    }
}
