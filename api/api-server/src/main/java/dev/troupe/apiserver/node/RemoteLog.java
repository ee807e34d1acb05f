package dev.troupe.apiserver.node;

import dev.troupe.httpserver.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientResponse;
import java.nio.ByteBuffer;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * A log from another node. It reads from the connection only as much as the subscriber requests, so the connection's
 * window slows the node down. Serves one subscriber. Everything runs on the connection's event loop.
 */
final class RemoteLog implements Flow.Publisher<ByteBuffer> {
    private final HttpClientResponse response;
    private final Runnable release;
    private final Context context;
    private Flow.@Nullable Subscriber<? super ByteBuffer> subscriber;
    private boolean complete;
    private boolean over;
    private @Nullable Throwable broken;

    /**
     * Call this on the connection's event loop as soon as the response arrives.
     *
     * @param release closes or keeps the connection after the whole response has been read
     */
    RemoteLog(HttpClientResponse response, Runnable release) {
        this.release = release;
        this.response = response;
        this.context = Vertx.currentContext();
        response.pause();
        response.handler(bytes -> {
            if (subscriber != null && !over) {
                subscriber.onNext(ByteBuffer.wrap(bytes.getBytes()));
            }
        });
        response.endHandler(end -> {
            complete = true;
            tellEnd();
        });
        response.exceptionHandler(failure -> {
            broken = failure;
            tellEnd();
        });
    }

    @Override
    public void subscribe(Flow.Subscriber<? super ByteBuffer> one) {
        EventLoop.run(context, () -> {
            if (subscriber != null) {
                throw new IllegalStateException("a log from another node supports only one subscriber");
            }
            subscriber = one;
            one.onSubscribe(new Reading());
            tellEnd();
        });
    }

    private void tellEnd() {
        if (over || subscriber == null) {
            return;
        }
        if (complete) {
            finish();
            subscriber.onComplete();
        } else if (broken != null) {
            finish();
            subscriber.onError(broken);
        }
    }

    /** Closing the connection of an unfinished response tells the node to stop. */
    private void finish() {
        over = true;
        if (complete) {
            release.run();
        } else {
            response.request().connection().close();
        }
    }

    private final class Reading implements Flow.Subscription {
        @Override
        public void request(long n) {
            EventLoop.run(context, () -> {
                if (!over) {
                    response.fetch(n);
                }
            });
        }

        @Override
        public void cancel() {
            EventLoop.run(context, () -> {
                if (!over) {
                    finish();
                }
            });
        }
    }
}
