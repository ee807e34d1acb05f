package dev.troupe.kubeletapi.stream;

import dev.troupe.protocol.node.StreamCheck;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Timer;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.net.NetSocket;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts WebSocket messages with a channel number to SPDY streams and back. */
final class ChannelTraffic implements StreamRelay.Protocol, SpdyClient.Listener {
    /** Precedes the number of a channel that the client closes. */
    private static final int CLOSE = 255;

    private static final Logger LOG = LoggerFactory.getLogger(ChannelTraffic.class);

    private final Vertx vertx;
    private final ServerWebSocket client;
    private final SpdyClient spdy;
    private final SubProtocol protocol;
    private final Channels channels;
    private final StreamCheck check;
    private final StreamRelay.End relay;
    private final boolean endsWithStatus;
    private final Set<Integer> unaccepted = new HashSet<>();
    private final Map<Integer, Integer> streams = new HashMap<>();
    private final Map<Integer, Channels.Channel> byStream = new HashMap<>();
    /** The streams whose end ends the connection. */
    private final Set<Integer> awaited = new HashSet<>();
    /** The channels for errors whose outcome the client does not know yet. */
    private final Set<Integer> withoutResult = new HashSet<>();

    private final Promise<Void> allAccepted = Promise.promise();
    private final Promise<Void> released = Promise.promise();

    ChannelTraffic(
            Vertx vertx,
            ServerWebSocket client,
            NetSocket backend,
            SubProtocol protocol,
            Channels channels,
            StreamCheck check,
            StreamRelay.End relay) {
        this.vertx = vertx;
        this.client = client;
        this.spdy = new SpdyClient(backend::write, this);
        this.protocol = protocol;
        this.channels = channels;
        this.check = check;
        this.relay = relay;
        this.endsWithStatus =
                protocol.endsWithStatus() && channels.spdyProtocol().equals(Channels.WITH_STATUS);
    }

    /** @param timeout how long the runtime may take to accept the streams */
    void open(Duration timeout) {
        for (Channels.Channel channel : channels.all()) {
            int stream = spdy.open(channel.headers());
            byStream.put(stream, channel);
            unaccepted.add(stream);
            if (channel.fromClient()) {
                streams.put(channel.number(), stream);
            }
            if (channel.last()) {
                awaited.add(stream);
            }
            if (channel.isForErrors()) {
                withoutResult.add(channel.number());
            }
        }
        long timer = vertx.setTimer(timeout.toMillis(), _ -> giveUp(timeout));
        // Clients expect these in the order of the channels, while the runtime wants the stream for errors first.
        for (Channels.Channel channel : channels.all().stream()
                .sorted(Comparator.comparingInt(Channels.Channel::number))
                .toList()) {
            if (channel.greeting() != null) {
                protocol.send(client, channel.number(), Buffer.buffer(channel.greeting()));
            }
        }
        allAccepted.future().onComplete(_ -> vertx.cancelTimer(timer));
    }

    /** A runtime that has waited too long for the streams neither answers nor closes its connection. */
    private void giveUp(Duration timeout) {
        String why = "the container runtime has not accepted the streams within " + timeout.toSeconds() + " s";
        LOG.warn(why);
        relay.end(why);
    }

    @Override
    public void accepted(int stream) {
        if (unaccepted.remove(stream) && unaccepted.isEmpty()) {
            allAccepted.tryComplete();
        }
    }

    @Override
    public void fromClient(Buffer message) {
        if (message.length() == 0) {
            return;
        }
        int channel = protocol.channel(message);
        if (channel == CLOSE && protocol.closesChannels()) {
            Integer ended = message.length() == 2 ? streams.remove((int) message.getByte(1)) : null;
            if (ended != null) {
                spdy.end(ended);
            }
            return;
        }
        Integer stream = streams.get(channel);
        if (stream != null) {
            spdy.send(stream, protocol.content(message));
        }
    }

    /**
     * A runtime drops the input of a command if the connection ends before it has accepted the streams. It drops that of a port
     * at any time, so those streams are ended one by one, and the runtime's answer then ends the connection.
     */
    @Override
    public Future<?> endInput() {
        if (!channels.spdyProtocol().equals(Channels.PORT_FORWARD)) {
            return allAccepted.future();
        }
        streams.values().forEach(spdy::end);
        streams.clear();
        Timer limit = vertx.timer(StreamRelay.BACKEND_LINGER);
        released.future().onComplete(_ -> limit.cancel());
        return limit;
    }

    @Override
    public void fromBackend(Buffer bytes) {
        spdy.receive(bytes);
    }

    @Override
    public void received(int stream, Buffer data) {
        Channels.Channel channel = byStream.get(stream);
        if (channel == null || client.isClosed()) {
            return;
        }
        boolean isResult = withoutResult.remove(channel.number());
        Optional<String> loss = isResult ? check.loss() : Optional.empty();
        if (loss.isPresent() && Channels.isSuccess(data)) {
            fail(channel.number(), loss.get());
        } else {
            protocol.send(client, channel.number(), data);
        }
    }

    @Override
    public void ended(int stream) {
        accepted(stream); // a refusal is an answer too
        // Protocols without a Status report a success by closing the stream for errors.
        if (!endsWithStatus && byStream.get(stream) instanceof Channels.Channel channel) {
            boolean isSuccess = withoutResult.remove(channel.number());
            if (isSuccess) {
                check.loss().ifPresent(loss -> fail(channel.number(), loss));
            }
        }
        if (awaited.remove(stream) && awaited.isEmpty()) {
            leaving();
        }
    }

    @Override
    public void leaving() {
        relay.end(Channels.NO_RESULT);
    }

    @Override
    public void failIfIncomplete(String why) {
        for (int channel : withoutResult) {
            fail(channel, why);
        }
    }

    private void fail(int channel, String why) {
        protocol.send(client, channel, Buffer.buffer(Channels.failure(why, endsWithStatus)));
    }

    @Override
    public void release() {
        allAccepted.tryComplete();
        released.complete();
        spdy.close();
    }
}
