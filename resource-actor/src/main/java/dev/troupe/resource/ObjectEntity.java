package dev.troupe.resource;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
import dev.troupe.engine.AllocationRequest;
import dev.troupe.engine.Decision;
import dev.troupe.engine.ObjectEngine;
import dev.troupe.protocol.journal.EntityJournal;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.ObjectState;
import dev.troupe.protocol.object.LargeWork;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UnreadableObjects;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.resource.ObjectCommand.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.BackoffSupervisorStrategy;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.persistence.typed.JournalPersistFailed;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.RecoveryFailed;
import org.apache.pekko.persistence.typed.javadsl.CommandHandlerWithReply;
import org.apache.pekko.persistence.typed.javadsl.EffectBuilder;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehaviorWithEnforcedReplies;
import org.apache.pekko.persistence.typed.javadsl.ReplyEffect;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.jspecify.annotations.Nullable;

/**
 * The entity of one API object, of any kind: receives requests, decides with the engine of its kind, persists, and only
 * then replies. For an active kind it has a controller as its child (ADR 27).
 *
 * <p>Pekko holds all messages back during a recovery and a commit. Two conditions are this class's own:
 *
 * <ul>
 *   <li><b>Busy</b>: a write waits for a slow or large decision, for allocated values, or for their release. Reads are answered.
 *       Other writes and the message to stop are stashed, so that the decision stays valid and its client gets an answer.
 *   <li><b>Assumed</b>: the first message is a create, and the recovery has not asked the database, because that would
 *       take as long as the write. Only the commit proves that the name was free. So the entity does nothing else: if the
 *       create ends without a commit, it passivates, and answers {@link ObjectCommand.Unsure} until it stops.
 * </ul>
 *
 * <p>After a failed write the entity restarts and recovers, because the write may be stored, or another node may have
 * written. Its controller and its stash survive that.
 */
final class ObjectEntity extends EventSourcedBehaviorWithEnforcedReplies<ObjectCommand, JournalEntry, ObjectState> {
    private static final int STASH_CAPACITY = 4096;

    /** The back-off is short, because reads wait for the restart too. {@link EntityFailures} logs the causes. */
    private static final BackoffSupervisorStrategy RESTART = SupervisorStrategy.restartWithBackoff(
                    Duration.ofMillis(10), Duration.ofMillis(200), 0.2)
            .withStopChildren(false)
            .withStashCapacity(STASH_CAPACITY)
            .withLoggingEnabled(false);

    private final ActorContext<ObjectCommand> context;
    private final EntityContext<ObjectCommand> entity;
    private final EntityHost host;
    private final EntityController controller;
    private ActiveKind kind;
    private boolean busy;
    private boolean assumed;

    /** The write whose entry is being persisted. */
    private ObjectCommand.@Nullable Write committing;

    private ObjectCommand.@Nullable Restarted afterRecovery;

    static Behavior<ObjectCommand> create(EntityContext<ObjectCommand> entity, EntityHost host) {
        ActiveKind kind =
                host.kinds().apply(ResourceKey.parse(entity.getEntityId()).resource());
        if (kind == null) {
            return UnknownObject.create(entity);
        }
        // The first message decides how the entity recovers.
        return Behaviors.withStash(
                1,
                first -> Behaviors.receive((context, message) -> {
                    boolean assumed =
                            kind.isPlainCreate(message) && host.journal().assumeNew(entity.getEntityId());
                    return first.stash(message).unstashAll(new ObjectEntity(context, entity, kind, host, assumed));
                }));
    }

    private ObjectEntity(
            ActorContext<ObjectCommand> context,
            EntityContext<ObjectCommand> entity,
            ActiveKind kind,
            EntityHost host,
            boolean assumed) {
        super(PersistenceId.ofUniqueId(entity.getEntityId()), RESTART);
        this.context = context;
        this.entity = entity;
        this.kind = kind;
        this.host = host;
        this.assumed = assumed;
        this.controller = new EntityController(context, entity);
    }

    @Override
    public ObjectState emptyState() {
        return ObjectState.ABSENT;
    }

    @Override
    public EventHandler<ObjectState, JournalEntry> eventHandler() {
        return (state, entry) -> entry.state();
    }

    /** Does not use Pekko's builder, which would allocate a dozen objects for each of very many entities. */
    @Override
    public CommandHandlerWithReply<ObjectCommand, JournalEntry, ObjectState> commandHandler() {
        return (state, command) -> switch (command) {
            case ObjectCommand.Read read -> Effect().reply(read.replyTo(), read(state.object()));
            case ObjectCommand.Write write -> busy ? Effect().stash() : write(state.object(), write, Map.of());
            case ObjectCommand.Wake.INSTANCE -> {
                if (state.object() == null && !busy) {
                    passivate();
                }
                yield Effect().noReply();
            }
            case ObjectCommand.Stop.INSTANCE ->
                busy
                        ? Effect().stash()
                        : Effect()
                                .none()
                                .thenRun(controller::wakeElsewhere)
                                .thenStop()
                                .thenNoReply();
            case ObjectCommand.Continuation continuation -> {
                busy = false;
                yield resume(state.object(), continuation).thenUnstashAll();
            }
        };
    }

    private Reply read(@Nullable StoredObject object) {
        if (assumed || !host.lease().valid()) {
            return unsure();
        }
        if (object == null) {
            passivate();
            return ObjectCommand.Refused.of(ApiException.notFound(ResourceKey.parse(entity.getEntityId())));
        }
        return UnreadableObjects.isPlaceholder(object)
                ? ObjectCommand.Refused.of(UnreadableObjects.refusal(object.key()))
                : new ObjectCommand.Found(object);
    }

    private ReplyEffect<JournalEntry, ObjectState> write(
            @Nullable StoredObject object, ObjectCommand.Write write, Map<String, String> granted) {
        // The journal would refuse a stale write, but not a late decision.
        if (!host.lease().valid() || (assumed && !kind.isPlainCreate(write))) {
            return Effect().reply(write.replyTo(), unsure());
        }
        WriteResponse done = host.executed().answer(write, object);
        if (done != null) {
            return answer(object, write, new ObjectCommand.Answered(done));
        }
        followDefinition();
        ObjectEngine engine = kind.engine();
        Supplier<Decision> decision = () -> engine.decide(
                object, write.request(), granted, write.id(), host.clock().instant());
        long bytes = Math.max(object == null ? 0 : object.body().length, WriteSize.estimate(write.request()));
        boolean isLarge = bytes > LargeWork.BYTES;
        if (isLarge || engine.isSlow()) {
            Executor other = isLarge
                    ? LargeWork.DECISIONS.forBytes(bytes)
                    : context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
            await(
                    CompletableFuture.supplyAsync(decision, other),
                    (made, failure) -> new ObjectCommand.Decided(write, made, failure));
            return Effect().noReply();
        }
        try {
            return execute(object, write, decision.get());
        } catch (RuntimeException refusal) {
            return refuse(object, write, refusal);
        }
    }

    private ReplyEffect<JournalEntry, ObjectState> resume(
            @Nullable StoredObject object, ObjectCommand.Continuation continuation) {
        return switch (continuation) {
            case ObjectCommand.Decided late
            when !host.lease().valid() -> Effect().reply(late.write().replyTo(), unsure());
            case ObjectCommand.Decided(var write, var decision, var failure) ->
                decision == null
                        ? refuse(object, write, Failures.cause(Objects.requireNonNull(failure)))
                        : execute(object, write, decision);
            case ObjectCommand.Allocated(var write, var granted, var failure) ->
                granted == null
                        ? refuse(object, write, Allocations.refusal(Objects.requireNonNull(failure)))
                        : write(object, write, granted);
            case ObjectCommand.Released(var client, var written) ->
                Effect().reply(client, new ObjectCommand.Answered(written));
            case ObjectCommand.Restarted(var write) ->
                write == null ? Effect().noReply() : write(object, write, Map.of());
        };
    }

    private ReplyEffect<JournalEntry, ObjectState> execute(
            @Nullable StoredObject object, ObjectCommand.Write write, Decision decision) {
        return switch (decision) {
            case Decision.Allocate open -> {
                await(
                        Allocations.allocate(kind.engine().allocator(), write.request(), open),
                        (granted, failure) -> new ObjectCommand.Allocated(write, granted, failure));
                yield Effect().noReply();
            }
            case Decision.Answer(var response) -> answer(object, write, new ObjectCommand.Answered(response));
            case Decision.Persist(var entry, var answer) ->
                write.request().options().dryRun()
                        ? answer(
                                object,
                                write,
                                new ObjectCommand.Answered(object == null ? answer : answer.at(object.revision())))
                        : persist(object, write, entry, answer);
        };
    }

    private ReplyEffect<JournalEntry, ObjectState> persist(
            @Nullable StoredObject object, ObjectCommand.Write write, JournalEntry entry, WriteResponse answer) {
        RuntimeException outage = host.journal().outage();
        if (outage != null) { // a restart for each of many writes would keep reads waiting
            return refuse(object, write, EntityFailures.notWritten(entry.key(), outage));
        }
        ApiException refusal = host.refusal(write, object, entry);
        if (refusal != null) {
            return refuse(object, write, refusal);
        }
        List<AllocationRequest> unused =
                kind.engine().released(object, entry.state().object());
        committing = write;
        host.readable().withdraw(object);
        EffectBuilder<JournalEntry, ObjectState> persisted = Effect().persist(entry);
        if (unused.isEmpty()) {
            return persisted.thenReply(
                    write.replyTo(), _ -> new ObjectCommand.Answered(committed(write, entry, answer)));
        }
        // The reply waits, because the client may give these values to another object at once.
        return persisted
                .thenRun(() -> {
                    WriteResponse written = committed(write, entry, answer);
                    await(
                            kind.engine().allocator().release(entry.key(), unused),
                            (_, _) -> new ObjectCommand.Released(write.replyTo(), written));
                })
                .thenNoReply();
    }

    private WriteResponse committed(ObjectCommand.Write write, JournalEntry entry, WriteResponse answer) {
        committing = null;
        assumed = false;
        publish(entry.state());
        if (!entry.exists() || kind.isWrittenOnce()) {
            passivate();
        }
        WriteResponse written = answer.at(entry.revision());
        host.executed().add(write.id(), written, host.clock().instant());
        return written;
    }

    private void publish(ObjectState state) {
        StoredObject object = state.object();
        if (object == null || !UnreadableObjects.isPlaceholder(object)) {
            host.readable().publish(object);
            controller.follow(kind, object);
        }
    }

    private ReplyEffect<JournalEntry, ObjectState> refuse(
            @Nullable StoredObject object, ObjectCommand.Write write, Throwable failure) {
        return answer(object, write, ObjectCommand.Refused.of(EntityFailures.refusal(write.request(), failure)));
    }

    /**
     * Replies to a write that stores nothing. An entity without an object passivates here, because that of an active
     * kind has no idle timeout.
     */
    private ReplyEffect<JournalEntry, ObjectState> answer(
            @Nullable StoredObject object, ObjectCommand.Write write, Reply reply) {
        if (object == null) {
            passivate();
        }
        return Effect().reply(write.replyTo(), reply);
    }

    private Reply unsure() {
        if (assumed) {
            passivate();
        }
        return new ObjectCommand.Unsure();
    }

    /** Stays busy until the work ends. */
    private <T> void await(
            CompletionStage<T> work, BiFunction<@Nullable T, @Nullable Throwable, ObjectCommand> continuation) {
        busy = true;
        context.pipeToSelf(work, continuation::apply);
    }

    @Override
    public SignalHandler<ObjectState> signalHandler() {
        return newSignalHandlerBuilder()
                .onSignal(Signal.class, (state, signal) -> {
                    switch (signal) {
                        case RecoveryCompleted _ -> recovered(state);
                        case RecoveryFailed failed ->
                            EntityFailures.notRecovered(entity.getEntityId(), failed.getFailure());
                        case JournalPersistFailed failed -> writeFailed(Failures.cause(failed.getFailure()));
                        case PostStop _ -> host.readable().withdraw(state.object());
                        default -> {}
                    }
                })
                .build();
    }

    /**
     * Handles a failed persist, after which Pekko restarts the entity. The restart skips the side effects of the write,
     * so a message after the recovery must release the stash.
     */
    private void writeFailed(Throwable cause) {
        ObjectCommand.Write write = Objects.requireNonNull(committing);
        boolean again = assumed && cause instanceof EntityJournal.Outdated;
        if (!again) {
            write.replyTo()
                    .tell(ObjectCommand.Refused.of(
                            EntityFailures.notConfirmed(write.request().key(), cause)));
        }
        committing = null;
        assumed = false;
        busy = true;
        afterRecovery = new ObjectCommand.Restarted(again ? write : null);
    }

    private void recovered(ObjectState state) {
        publish(state);
        if (afterRecovery != null) { // not sent earlier, because a full stash would drop it
            context.getSelf().tell(afterRecovery);
            afterRecovery = null;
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

    @Override
    public String journalPluginId() {
        return EntityJournal.JOURNAL_PLUGIN;
    }

    @Override
    public String snapshotPluginId() {
        return EntityJournal.SNAPSHOT_PLUGIN;
    }
}
