package dev.troupe.resource;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.node.NodeLease;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.resource.ObjectCommand.Reply;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.jspecify.annotations.Nullable;

/**
 * One read or write on its way to an entity. It is sent again while there is no answer, because Cluster Sharding drops
 * messages to a shard that moves. The answer to any of the messages counts: while the database is down, the first one
 * comes after the second message. After the loss of a node, a write is sent again only if its object is unchanged.
 */
final class EntityRequest {
    /** When clients should try again. */
    static final int RETRY_SECONDS = 1;

    static final String NO_LEASE = "the object's node has no valid lease because it cannot reach most control nodes";

    private static final Duration SHORTEST_WAIT = Duration.ofMillis(50);

    /**
     * How long a request waits here for the lease of the object's node. Busy machines renew their leases late, and
     * clients retry only a few times. After this time the client receives a 503 response.
     */
    private static final Duration LEASE_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration PAUSE = Duration.ofMillis(50);

    /** How often a message without an answer is sent again. Some clients give up after three seconds. */
    private static final Duration ATTEMPT = Duration.ofMillis(500);

    /** While no node is lost, the pauses double up to this one: the entity is probably busy, and each copy adds to its load. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(4);

    /**
     * A large write is resent only after the time that it would take at this bandwidth. Otherwise its copies would
     * saturate a slow link.
     */
    private static final int SLOW_BYTES_A_SECOND = 256 * 1024;

    /** The value of {@link #messages} after the only message that was sent has been answered. */
    private static final int NO_FURTHER_MESSAGE = Integer.MIN_VALUE;

    /** After this time without a lease, no election or failover explains it. */
    private static final Duration MAJORITY_LOST = Duration.ofSeconds(8);

    private final ActorSystem<?> system;
    private final ActorRef<ShardingEnvelope<ObjectCommand>> region;
    private final ResourceKey key;
    private final @Nullable WriteRequest request;
    private final RequestStart start;
    private final NodeLease lease;
    private final String id;
    private final Instant began;
    private final Instant deadline;
    private final long transferSeconds;
    private final InstantSource clock;
    private final CompletableFuture<Reply> result = new CompletableFuture<>();
    private final WriteResponseCache executed;
    private final AtomicInteger messages = new AtomicInteger();

    /** The number of sent messages that carry the write and may have an effect. */
    private int openWrites;

    private boolean ended;
    private volatile @Nullable Cancellable next;
    private volatile Instant quietUntil = Instant.MIN;
    private volatile boolean wasUnsure;
    private volatile boolean foundUnchanged;

    /**
     * @param request null for a read
     * @param lease of this node
     * @param executed the responses that this node's entities keep for further messages
     */
    EntityRequest(
            ActorSystem<?> system,
            ActorRef<ShardingEnvelope<ObjectCommand>> region,
            ResourceKey key,
            @Nullable WriteRequest request,
            RequestStart start,
            NodeLease lease,
            WriteResponseCache executed,
            Instant deadline,
            InstantSource clock) {
        this.system = system;
        this.region = region;
        this.key = key;
        this.request = request;
        this.start = start;
        this.lease = lease;
        this.executed = executed;
        this.id = request == null ? "" : UUID.randomUUID().toString();
        this.began = clock.instant();
        this.deadline = deadline;
        // Now, because an entity in this JVM changes the object.
        this.transferSeconds = request == null ? 0 : WriteSize.checked(request) / SLOW_BYTES_A_SECOND;
        this.clock = clock;
    }

    /** Sends the request. The result completes on an actor thread, which saves a switch to another thread. */
    CompletionStage<Reply> start() {
        send();
        return result;
    }

    /**
     * How long to wait for the answer to each message. A JSON patch is sent only once: at the shard's next node it may
     * change the object a second time, for example append to a list.
     *
     * @param request null for a read
     * @param left the time until the request's deadline
     */
    static Duration attempt(@Nullable WriteRequest request, Duration left) {
        return request instanceof WriteRequest.Patch patch && patch.type() == WriteRequest.PatchType.JSON
                ? left
                : ATTEMPT;
    }

    private void send() {
        int number = messages.incrementAndGet();
        if (number < 0 || result.isDone()) {
            return;
        }
        if (number > 1 && !lease.valid() && !clock.instant().isBefore(began.plus(LEASE_TIMEOUT))) {
            // Without a majority no other node takes over an entity that is lost.
            result.completeExceptionally(withoutLease(
                    lease,
                    "the object's entity does not answer, and this node cannot reach most control nodes" + doubt()));
            return;
        }
        Duration left = clock.instant().until(deadline);
        Duration attempt = attempt(request, left);
        if (attempt.plus(SHORTEST_WAIT).compareTo(left) < 0) {
            sendAfter(attempt);
        }
        if (!isDue()) {
            return;
        }
        if (request == null) {
            ask(ObjectCommand.Read::new, this::answered);
        } else if (number > 1
                && !(request instanceof WriteRequest.Create)
                && start.nodeLost().getAsBoolean()) {
            ask(ObjectCommand.Read::new, (read, failure) -> checked(request, read, failure));
        } else {
            write(request);
        }
    }

    private boolean isDue() {
        Instant now = clock.instant();
        if (now.isBefore(quietUntil) && !start.nodeLost().getAsBoolean()) {
            return false;
        }
        Duration waited = began.until(now);
        quietUntil = now.plus(waited.compareTo(LONGEST_PAUSE) < 0 ? waited : LONGEST_PAUSE)
                .plusSeconds(transferSeconds)
                .minus(ATTEMPT.dividedBy(2));
        return true;
    }

    private void write(WriteRequest write) {
        if (opensWrite()) {
            ask(replyTo -> new ObjectCommand.Write(write, id, start.unreadable(), replyTo), (reply, failure) -> {
                if (reply instanceof ObjectCommand.Unsure || isNotWritten(reply)) {
                    closeWrite();
                }
                answered(reply, failure);
            });
        }
    }

    private static boolean isNotWritten(@Nullable Reply reply) {
        return reply instanceof ObjectCommand.Refused refused
                && refused.refusal().text().equals(EntityFailures.NOT_WRITTEN);
    }

    private synchronized boolean opensWrite() {
        openWrites += ended ? 0 : 1;
        return !ended;
    }

    private synchronized void closeWrite() {
        openWrites--;
    }

    /** Stops resending the write. Returns whether a message that was already sent may have an effect. */
    private synchronized boolean endsInDoubt() {
        ended = true;
        return openWrites > 0;
    }

    /** Stops resending the write, and returns the suffix for an error message if its outcome is unknown. */
    private String doubt() {
        return endsInDoubt() ? EntityFailures.UNKNOWN_OUTCOME : "";
    }

    /**
     * The answer to a request that fails for lack of a lease.
     *
     * @param lease of this node
     */
    static ApiException withoutLease(NodeLease lease, String message) {
        return lease.expiredNanos() > MAJORITY_LOST.toNanos()
                ? ApiException.noMajority(message)
                : ApiException.unavailable(message, RETRY_SECONDS);
    }

    /** A create needs no such check: the object's uid is the id of its request. */
    private void checked(WriteRequest write, Reply read, @Nullable Throwable failure) {
        if (failure != null || read instanceof ObjectCommand.Unsure) {
            answered(read, failure);
        } else if (start.isUnchanged(read)) {
            foundUnchanged = true;
            write(write);
        } else if (!foundUnchanged) { // otherwise the change may be this write, whose answer is on its way
            result.completeExceptionally(ApiException.timeout(
                    "a control node was lost during the write, which may have been stored", RETRY_SECONDS));
        }
    }

    private void ask(Function<ActorRef<Reply>, ObjectCommand> command, BiConsumer<Reply, @Nullable Throwable> then) {
        Duration left = clock.instant().until(deadline);
        AskPattern.<ShardingEnvelope<ObjectCommand>, Reply>ask(
                        region,
                        replyTo -> new ShardingEnvelope<>(key.path(), command.apply(replyTo)),
                        left.compareTo(SHORTEST_WAIT) < 0 ? SHORTEST_WAIT : left,
                        system.scheduler())
                .whenCompleteAsync(then, system.executionContext());
    }

    private void sendAfter(Duration wait) {
        try {
            next = system.scheduler().scheduleOnce(wait, this::send, system.executionContext());
        } catch (IllegalStateException stopped) {
            result.completeExceptionally(unanswered(stopped));
        }
    }

    private void answered(Reply reply, @Nullable Throwable failure) {
        Cancellable planned = next;
        if (planned != null) {
            planned.cancel();
        }
        if (failure != null) {
            result.completeExceptionally(unanswered(failure));
        } else if (reply instanceof ObjectCommand.Unsure && mayAskAgain()) {
            wasUnsure = true;
            quietUntil = Instant.MIN;
            sendAfter(PAUSE);
        } else if (reply instanceof ObjectCommand.Unsure && endsInDoubt()) {
            result.completeExceptionally(withoutLease(lease, NO_LEASE + doubt()));
        } else if (isNotWritten(reply) && endsInDoubt()) {
            result.completeExceptionally(ApiException.unavailable(EntityFailures.NO_JOURNAL + doubt(), RETRY_SECONDS));
        } else {
            if (reply instanceof ObjectCommand.Answered && messages.compareAndSet(1, NO_FURTHER_MESSAGE)) {
                executed.forget(id);
            }
            result.complete(reply);
        }
    }

    /**
     * Whether to retry after the reply {@code Unsure}. The first retry is not limited by {@link #LEASE_TIMEOUT},
     * because an entity that is about to stop gives that reply too.
     */
    private boolean mayAskAgain() {
        Instant then = clock.instant().plus(PAUSE);
        return (!wasUnsure || then.isBefore(began.plus(LEASE_TIMEOUT))) && then.isBefore(deadline);
    }

    private ApiException unanswered(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        return cause instanceof TimeoutException
                ? ApiException.timeout("the object's entity did not answer in time" + doubt(), RETRY_SECONDS)
                : ApiException.unavailable(
                        "cannot reach the object's entity: " + Failures.text(cause) + doubt(), RETRY_SECONDS);
    }
}
