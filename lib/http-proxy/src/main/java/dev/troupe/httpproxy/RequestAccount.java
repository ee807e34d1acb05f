package dev.troupe.httpproxy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What one request holds of the {@link MemoryBudget}, until its response ends or its client leaves. Used on its event loop. */
public final class RequestAccount {
    private static final Logger LOG = LoggerFactory.getLogger(RequestAccount.class);
    private static final int REQUEST_BYTES = 4 * 1024;

    /** The objects around a field of a head, with their copies for the other side. */
    private static final int FIELD_BYTES = 224;

    final MeteredBody upload = new MeteredBody(this);
    final MeteredBody download = new MeteredBody(this);
    final MemoryBudget.Share share;
    boolean upgraded;
    boolean ended;
    private final ConnectionMeter client;
    private final List<Runnable> endActions = new ArrayList<>(2);
    private long bytes = REQUEST_BYTES;

    RequestAccount(ConnectionMeter client, Runnable eviction) {
        this.client = client;
        this.share = MemoryBudget.OF_PROCESS.open(
                client.share.client(),
                () -> client.channel.eventLoop().execute(() -> {
                    if (!ended) {
                        eviction.run();
                    }
                }));
    }

    /** The account of a request in progress; null unless {@link ConnectionMeter} has noticed its connection. */
    public static @Nullable RequestAccount of(HttpServerRequest request) {
        return ConnectionMeter.protocol(request.connection()) instanceof ConnectionMeter.Protocol meter
                ? meter.account(request)
                : null;
    }

    /** Names those who pay for a request and its connection. */
    public static void assign(HttpServerRequest request, Object site, String clientAddress) {
        if (of(request) instanceof RequestAccount account) {
            account.share.assign(site, clientAddress);
            account.client.share.assign(site, clientAddress);
        }
    }

    /**
     * The result of slow work, which does not keep the request in memory: if the request ends first, the future never completes.
     *
     * @param unused receives a result that comes too late; it must not refer to the request
     */
    public static <T> Future<T> during(HttpServerRequest request, Future<T> work, Consumer<T> unused) {
        if (work.isComplete() || !(of(request) instanceof RequestAccount account)) {
            return work;
        }
        Promise<T> result = Promise.promise();
        AtomicReference<@Nullable Promise<T>> waiting = new AtomicReference<>(result);
        account.whenEnded(() -> waiting.set(null));
        work.onComplete(done -> {
            if (waiting.get() instanceof Promise<T> wanted) {
                wanted.handle(done);
            } else if (done.succeeded()) {
                unused.accept(done.result());
            } else {
                LOG.debug("work for a request has failed after its end", done.cause());
            }
        });
        return result.future();
    }

    static long length(Iterable<? extends Map.Entry<? extends CharSequence, ? extends CharSequence>> fields) {
        long length = 0;
        for (var field : fields) {
            length += field.getKey().length() + field.getValue().length();
        }
        return length;
    }

    /** Also charges the connection to a backend, and its response. */
    void forwardedAs(HttpClientRequest request) {
        payFor(request);
        if (ConnectionMeter.protocol(request.connection()) instanceof ConnectionMeter.Protocol meter) {
            meter.serve(this, request);
        }
    }

    /** Cancels a question to another server when the request ends. */
    void asks(HttpClientRequest question) {
        payFor(question);
        Future<Void> answered = question.response().compose(HttpClientResponse::end);
        whenEnded(() -> {
            if (!answered.isComplete()) {
                question.reset();
                if (question.version() != HttpVersion.HTTP_2
                        && ConnectionMeter.of(question.connection()) instanceof ConnectionMeter server) {
                    server.abort();
                }
            }
        });
    }

    /** A connection of HTTP/2 serves other clients too. */
    private void payFor(HttpClientRequest request) {
        if (ConnectionMeter.of(request.connection()) instanceof ConnectionMeter backend) {
            backend.share.assign(
                    share.site(), (request.version() == HttpVersion.HTTP_2 ? backend.share : share).client());
        }
    }

    /** Routing makes copies of the path. */
    static long headBytes(int fields, long length) {
        return (long) fields * FIELD_BYTES + 3 * length;
    }

    void addHead(int fields, long length) {
        add(headBytes(fields, length));
    }

    void add(long moreBytes) {
        bytes += moreBytes;
        share.resize(bytes);
    }

    void whenEnded(Runnable action) {
        endActions.add(action);
    }

    void end() {
        ended = true;
        share.close();
        endActions.forEach(Runnable::run);
        endActions.clear();
        upload.release(Long.MAX_VALUE);
        download.release(Long.MAX_VALUE);
    }
}
