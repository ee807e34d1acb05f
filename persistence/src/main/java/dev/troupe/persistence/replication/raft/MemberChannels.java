package dev.troupe.persistence.replication.raft;

import dev.troupe.api.Failures;
import dev.troupe.host.process.ElasticDeadline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupListReply;
import org.apache.ratis.protocol.GroupListRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Requests to other members, on the port of their log. Each request goes to one address and is not repeated; Ratis' own client
 * would wait seconds for a leader that is gone. A connection that fails or stays silent is replaced. Commands have a
 * connection of their own, so that no vote waits behind a large one.
 */
public final class MemberChannels implements MemberLinks {
    private static final Logger LOG = LoggerFactory.getLogger(MemberChannels.class);
    private static final long SHORTEST_LIFE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long SILENT_MILLIS = 1500;

    private final GrpcFactory factory;
    private final RaftProperties properties;
    private final Duration silence;
    private final Consumer<String> back;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private final Map<String, Channel> questions = new ConcurrentHashMap<>();
    private final Map<String, Channel> commands = new ConcurrentHashMap<>();

    /** @param back receives an address that answers again; may block */
    public MemberChannels(RaftOptions options, Consumer<String> back) {
        this.factory = new GrpcFactory(options.tls());
        this.properties = options.client();
        this.silence = options.settings().scale().millis(SILENT_MILLIS);
        this.back = back;
    }

    /** One connection. */
    private final class Channel {
        private final String address;
        private final RaftClientRpc rpc = factory.newRaftClientRpc(client, properties);
        private final long opened = System.nanoTime();
        private boolean replacement;
        private boolean broken;
        private boolean waits;
        private long waitsSince;
        private @Nullable ElasticDeadline deadline;

        Channel(String address, boolean replacement) {
            this.address = address;
            this.replacement = replacement;
            rpc.addRaftPeers(
                    RaftPeer.newBuilder().setId(address).setAddress(address).build());
        }

        /** Records a request; false if the connection must be replaced. */
        synchronized boolean takesRequest() {
            long now = System.nanoTime();
            if (!waits) {
                waits = true;
                waitsSince = now;
            } else if (deadline == null && now - waitsSince > silence.toNanos()) {
                deadline = ElasticDeadline.after(silence); // a handshake is slow on a busy machine
            }
            return broken ? now - opened < SHORTEST_LIFE_NANOS : deadline == null || !deadline.hasPassed();
        }

        synchronized void ended(@Nullable Throwable failure) {
            broken |= failure != null;
            if (failure == null) {
                waits = false;
                deadline = null;
                if (replacement) {
                    replacement = false;
                    Thread.startVirtualThread(() -> isBack(address));
                }
            }
        }

        void close() {
            Thread.startVirtualThread(() -> {
                try {
                    rpc.close();
                } catch (IOException e) {
                    LOG.debug("cannot close the connection to {}: {}", address, Failures.text(e));
                }
            });
        }
    }

    @Override
    public CompletableFuture<byte[]> ask(String address, String group, byte[] question, Duration timeout) {
        return send(channel(address), group, RaftClientRequest.staleReadRequestType(-1), question, timeout)
                .thenApply(reply -> reply.getMessage().getContent().toByteArray());
    }

    @Override
    public CompletableFuture<?> append(String address, String group, byte[] entry, Duration timeout) {
        Channel channel =
                Objects.requireNonNull(commands.compute(address, (_, known) -> usable(known, address, false)));
        return send(channel, group, RaftClientRequest.writeRequestType(), entry, timeout);
    }

    private CompletableFuture<RaftClientReply> send(
            Channel channel, String group, RaftClientRequest.Type type, byte[] content, Duration timeout) {
        return channel.rpc
                .sendRequestAsyncUnordered(RaftClientRequest.newBuilder()
                        .setClientId(client)
                        .setServerId(RaftPeerId.valueOf(channel.address))
                        .setGroupId(RaftGroupId.valueOf(UUID.fromString(group)))
                        .setCallId(calls.incrementAndGet())
                        .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(content)))
                        .setType(type)
                        .build())
                .whenComplete((reply, failure) -> channel.ended(failure))
                .thenApply(MemberChannels::requireSuccess)
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    static RaftClientReply requireSuccess(RaftClientReply reply) {
        if (!reply.isSuccess()) {
            throw new CompletionException(reply.getException());
        }
        return reply;
    }

    @Override
    public String groupAt(String address) throws IOException {
        Channel channel = channel(address);
        try {
            RaftClientReply reply = channel.rpc.sendRequest(new GroupListRequest(
                    client, RaftPeerId.valueOf(address), RaftGroupId.emptyGroupId(), calls.incrementAndGet()));
            channel.ended(null);
            return ((GroupListReply) reply).getGroupIds().getFirst().getUuid().toString();
        } catch (IOException | RuntimeException e) {
            channel.ended(e);
            throw new IOException(Failures.text(e), e);
        }
    }

    private Channel channel(String address) {
        return Objects.requireNonNull(questions.compute(address, (_, known) -> usable(known, address, known != null)));
    }

    /** @param reports whether the first answer on a new connection means that the member is back */
    private Channel usable(@Nullable Channel known, String address, boolean reports) {
        if (known != null && known.takesRequest()) {
            return known;
        }
        if (known != null) {
            known.close();
        }
        Channel next = new Channel(address, reports);
        next.takesRequest();
        return next;
    }

    /** The connection for commands may have been idle during the outage, and would fail only at its next use. */
    private void isBack(String address) {
        Optional.ofNullable(commands.remove(address)).ifPresent(Channel::close);
        back.accept(address);
    }

    @Override
    public void close() {
        for (Map<String, Channel> channels : List.of(questions, commands)) {
            channels.values().forEach(Channel::close);
            channels.clear();
        }
    }
}
