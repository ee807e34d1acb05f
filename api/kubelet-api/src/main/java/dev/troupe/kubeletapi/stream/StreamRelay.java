package dev.troupe.kubeletapi.stream;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.time.Duration;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Joins the two connections of a stream. Each side is slowed down if the other one is slow, and gets all that the other one has
 * sent before its end. Everything runs on the event loop of the connections.
 */
final class StreamRelay {
    /** How long a client may take to read the rest of a stream that has ended. */
    static final Duration CLIENT_LINGER = Duration.ofHours(1);

    /** How long a command may take to read the rest of its input when its client has left. Its output is dropped meanwhile. */
    static final Duration BACKEND_LINGER = Duration.ofMinutes(5);

    static final String SERVER_CLOSES = "the server has closed the connection before the stream was complete";

    private static final Logger LOG = LoggerFactory.getLogger(StreamRelay.class);

    /** The client's connection. */
    interface Client {
        void pause();

        void resume();

        /** Whether the client is behind with reading. */
        boolean isFull();

        void close();
    }

    /** Passes data on to the other connection, converted or not. */
    interface Protocol {
        void fromClient(Buffer bytes);

        void fromBackend(Buffer bytes);

        /**
         * Follows the client's last data, perhaps more than once.
         *
         * @return completed when the backend's connection can be closed without a loss of that data
         */
        default Future<?> endInput() {
            return Future.succeededFuture();
        }

        /** Tells the client that the stream has failed for this reason, unless the backend has completed it. */
        void failIfIncomplete(String why);

        /** No more calls follow. */
        void release();
    }

    /** Lets a protocol end the stream. */
    interface End {
        /** @param why what the client is told if the stream is not complete */
        void end(String why);
    }

    private enum State {
        OPEN,
        /** The client's connection is closed, and the rest of its data is still on its way. */
        CLIENT_CLOSED,
        /** The backend's connection is closed, and the rest of its data is in memory. */
        BACKEND_CLOSED,
        OVER
    }

    private final Client client;
    private final NetSocket backend;
    private final Protocol protocol;
    private State state = State.OPEN;

    /** @param backend must be paused */
    StreamRelay(Client client, NetSocket backend, Function<End, Protocol> protocol) {
        this.client = client;
        this.backend = backend;
        this.protocol = protocol.apply(this::end);
    }

    /** @param early what the backend has sent with its response */
    void start(Buffer early) {
        backend.handler(this::fromBackend);
        backend.drainHandler(_ -> client.resume());
        backend.closeHandler(_ -> backendClosed());
        // Unlike the closing of the connection, this comes after all data.
        backend.endHandler(_ -> end("the connection to the container has ended before the stream was complete"));
        backend.resume();
        if (early.length() > 0) {
            fromBackend(early);
        }
    }

    void fromClient(Buffer bytes) {
        if (state == State.BACKEND_CLOSED || state == State.OVER) {
            return;
        }
        try {
            protocol.fromClient(bytes);
        } catch (RuntimeException e) {
            LOG.debug("cannot parse a message of the client", e);
            end("the server cannot parse a message of the client");
        }
        if (state == State.OPEN && backend.writeQueueFull()) {
            client.pause();
        }
    }

    private void fromBackend(Buffer bytes) {
        if (state == State.OVER) {
            return;
        }
        try {
            protocol.fromBackend(bytes);
        } catch (RuntimeException e) {
            LOG.warn("cannot parse data of the streaming server", e);
            end("the server cannot parse the data of the container runtime");
        }
        if (isClientReading() && client.isFull()) {
            backend.pause();
        }
    }

    private boolean isClientReading() {
        return state == State.OPEN || state == State.BACKEND_CLOSED;
    }

    void clientDrained() {
        backend.resume();
    }

    /** The client's connection is closed. {@link #clientEnded} follows after its last data. */
    void clientClosed() {
        if (state == State.OPEN) {
            state = State.CLIENT_CLOSED;
            resumeBoth();
        } else {
            clientEnded();
        }
    }

    /** Nothing more comes from the client, and it wants nothing more. */
    void clientEnded() {
        if (state == State.OPEN) {
            clientClosed();
        }
        if (state == State.CLIENT_CLOSED) {
            protocol.endInput().onComplete(_ -> closeBoth());
        } else {
            closeBoth();
        }
    }

    private void backendClosed() {
        if (state == State.OPEN) {
            state = State.BACKEND_CLOSED;
            client.resume();
        }
    }

    private void end(String why) {
        if (isClientReading()) {
            protocol.failIfIncomplete(why);
        }
        closeBoth();
    }

    private void closeBoth() {
        if (state == State.OVER) {
            return;
        }
        state = State.OVER;
        protocol.release();
        // A side that cannot write may not read what is still on its way.
        resumeBoth();
        client.close();
        backend.close();
    }

    private void resumeBoth() {
        client.resume();
        backend.resume();
    }
}
