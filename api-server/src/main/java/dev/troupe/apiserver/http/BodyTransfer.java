package dev.troupe.apiserver.http;

import io.netty.buffer.Unpooled;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.internal.buffer.BufferInternal;
import java.util.Iterator;

/** Sends a body. It asks for each chunk when the socket has taken the one before. */
final class BodyTransfer {
    /** After so many, the other connections of the event loop have their turn. */
    private static final int CHUNKS_AT_ONCE = 16;

    private final Context context;
    private final HttpServerResponse response;
    private final Iterator<byte[]> chunks;
    private final Runnable over;

    private BodyTransfer(Context context, HttpServerResponse response, Iterator<byte[]> chunks, Runnable over) {
        this.context = context;
        this.response = response;
        this.chunks = chunks;
        this.over = over;
    }

    /**
     * Ends the response with this body. Call this on the event loop of the context.
     *
     * @param over runs when all is sent, or when the client has gone
     */
    static void start(Context context, HttpServerResponse response, Body body, Runnable over) {
        Iterator<byte[]> chunks = body.iterator();
        byte[] first = chunks.next();
        if (chunks.hasNext()) {
            response.putHeader(HttpHeaders.CONTENT_LENGTH, Long.toString(body.length()));
        }
        new BodyTransfer(context, response, chunks, over).send(first);
    }

    /** Sends what the socket takes at once. The first call does so while the request still has its seats. */
    private void send(byte[] first) {
        byte[] chunk = first;
        for (int sent = 1; chunks.hasNext(); sent++) {
            Future<Void> written = response.write(uncopied(chunk));
            if (!written.succeeded() || sent == CHUNKS_AT_ONCE) {
                written.onComplete(result -> context.runOnContext(turn -> resume(result.succeeded())));
                return;
            }
            chunk = chunks.next();
        }
        response.end(uncopied(chunk)).onComplete(sent -> over.run());
    }

    private void resume(boolean written) {
        if (written && !response.closed()) {
            send(chunks.next());
        } else {
            over.run();
        }
    }

    /** A buffer on the array itself, which the public API of Vert.x would copy. */
    private static Buffer uncopied(byte[] chunk) {
        return BufferInternal.buffer(Unpooled.unreleasableBuffer(Unpooled.wrappedBuffer(chunk)));
    }
}
