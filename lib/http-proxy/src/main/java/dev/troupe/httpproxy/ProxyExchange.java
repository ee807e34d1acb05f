package dev.troupe.httpproxy;

import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One forwarded request. Everything here runs on the client connection's event loop. */
final class ProxyExchange {
    private static final Logger LOG = LoggerFactory.getLogger(ProxyExchange.class);
    private static final int MAX_ATTEMPTS = 3;
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int NO_CONTENT = 204;
    private static final int NOT_MODIFIED = 304;
    private static final int NONE = -1;
    private static final Set<HttpMethod> SAFE = Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

    private final Context context;
    private final ReverseProxy relay;
    private final ProxySettings settings;
    private final HttpServerRequest front;
    private final ProxyRequest passage;
    private final boolean upgrade;

    /** Null in a proxy without a memory budget. */
    private final @Nullable RequestAccount account;

    private final long begunNanos = System.nanoTime();

    private int attempt;
    private int next;
    private @Nullable HttpClientRequest back;
    private @Nullable Backpressure valve;
    private long timer = NONE;
    private long lastActivityNanos;
    private boolean hasBody;
    private boolean bodyEnded;
    private boolean answered;
    private boolean over;

    ProxyExchange(
            Context context,
            ReverseProxy relay,
            ProxySettings settings,
            HttpServerRequest front,
            ProxyRequest passage) {
        this.context = context;
        this.relay = relay;
        this.settings = settings;
        this.front = front;
        this.passage = passage;
        this.account = RequestAccount.of(front);
        this.upgrade = ReverseProxy.asksForUpgrade(front)
                && !passage.backends().getFirst().protocol().isHttp2();
    }

    void begin() {
        front.response().closeHandler(gone -> abandon());
        front.response().exceptionHandler(failure -> abandon());
        connect();
    }

    private void connect() {
        Backend backend = passage.backends().get(next);
        next = (next + 1) % passage.backends().size();
        attempt++;
        passage.tried().accept(backend);
        relay.connect(front, backend, relay.options(backend, passage.method(), "/"))
                .onComplete(connected -> {
                    if (over) {
                        if (connected.succeeded()) {
                            connected.result().reset();
                        }
                    } else if (connected.succeeded()
                            && !passage.known().test(connected.result().connection())) {
                        connected
                                .result()
                                .exceptionHandler(closed -> {})
                                .connection()
                                .close();
                        refuse(
                                ProxyFailure.Kind.UNREACHABLE,
                                backend,
                                new SSLPeerUnverifiedException("another server answers there"));
                    } else if (connected.succeeded()) {
                        send(connected.result(), backend);
                    } else if ((attempt < MAX_ATTEMPTS
                                    && attempt < passage.backends().size())
                            || waitsLonger(connected.cause())) {
                        LOG.debug("cannot connect to {}", backend.authority(), connected.cause());
                        connect();
                    } else {
                        refuse(ProxyFailure.Kind.UNREACHABLE, backend, connected.cause());
                    }
                });
    }

    /** The client's limit is for one attempt; an exchange may have a longer one. */
    private boolean waitsLonger(Throwable cause) {
        return cause instanceof ConnectTimeoutException
                && System.nanoTime() - begunNanos < settings.connectTimeout().toNanos();
    }

    private void send(HttpClientRequest request, Backend backend) {
        back = request.setURI(passage.uri());
        if (account != null) {
            account.forwardedAs(request);
        }
        request.exceptionHandler(failure -> LOG.debug("a request to {} failed", backend.authority(), failure));
        request.headers().addAll(passage.headers());
        if (request.version() == HttpVersion.HTTP_2) {
            HopByHopHeaders.fitForHttp2(front, request);
        }
        if (upgrade) {
            request.putHeader(HttpHeaders.CONNECTION, "Upgrade").putHeader("Upgrade", front.getHeader("Upgrade"));
        }
        lastActivityNanos = System.nanoTime();
        watch(request, settings.answerTimeout().toMillis());
        Future<HttpClientResponse> response = upgrade ? request.connect() : request.response();
        response.onComplete(came -> {
            if (over || back != request) {
                return;
            }
            stopTimer();
            if (came.failed()) {
                failed(backend, came.cause());
            } else if (upgrade && came.result().statusCode() == SWITCHING_PROTOCOLS) {
                new UpgradedConnection(front, came.result(), passage).begin();
                over = true;
            } else {
                answer(request, came.result());
            }
        });
        if (bodyEnded) {
            request.end();
        } else if (!upgrade) {
            pump(request);
        }
    }

    /** Aborts the request if the backend neither sends nor receives anything for too long. */
    private void watch(HttpClientRequest request, long millis) {
        timer = context.owner().setTimer(Math.max(1, millis), fired -> {
            long idleMillis = (System.nanoTime() - lastActivityNanos) / 1_000_000;
            long left = settings.answerTimeout().toMillis() - idleMillis;
            if (left > 0) {
                watch(request, left);
            } else {
                request.reset(0, new TimeoutException("no response in time"));
            }
        });
    }

    private void failed(Backend backend, Throwable cause) {
        boolean late = cause instanceof TimeoutException || cause.getCause() instanceof TimeoutException;
        if (!late && !hasBody && bodyEnded && SAFE.contains(passage.method()) && attempt < MAX_ATTEMPTS) {
            LOG.debug("sending a request to {} again", backend.authority(), cause);
            connect();
        } else {
            refuse(late ? ProxyFailure.Kind.LATE : ProxyFailure.Kind.BROKEN, backend, cause);
        }
    }

    private void pump(HttpClientRequest request) {
        boolean measured = front.headers().contains(HttpHeaders.CONTENT_LENGTH);
        boolean announced =
                front.headers().contains(HttpHeaders.TRANSFER_ENCODING) || request.version() == HttpVersion.HTTP_2;
        if (!measured && announced) {
            // The response may begin before the body does.
            request.setChunked(true).writeHead();
        }
        front.handler(chunk -> {
            hasBody = true;
            lastActivityNanos = System.nanoTime();
            if (back == request && !over) {
                write(request, chunk, measured);
            }
        });
        front.exceptionHandler(failure -> abandon());
        front.endHandler(end -> {
            bodyEnded = true;
            if (back == request && !over) {
                RequestTrailers.end(front, request);
            }
        });
        front.resume();
    }

    private void write(HttpClientRequest request, Buffer chunk, boolean measured) {
        if (!measured && !request.isChunked()) {
            request.setChunked(true); // HTTP/2 does not announce a body.
        }
        MeteredBody body = account == null ? null : account.upload;
        if (MeteredBody.write(body, request, chunk)) {
            front.pause();
            MeteredBody.whenDrained(body, request, drained -> {
                lastActivityNanos = System.nanoTime();
                if (!bodyEnded) {
                    front.resume();
                }
            });
        }
    }

    private void answer(HttpClientRequest request, HttpClientResponse answer) {
        answered = true;
        HttpServerResponse out = front.response();
        try {
            head(answer, out);
        } catch (RuntimeException malformed) {
            // The message would quote the header, which can be a cookie.
            LOG.debug(
                    "a response has a malformed head: {}", malformed.getClass().getName());
            ReverseProxy.closeOrReset(request);
            out.headers().clear();
            answered = false;
            refuse(ProxyFailure.Kind.BROKEN, passage.backends().getFirst(), malformed);
            return;
        }
        int code = answer.statusCode();
        boolean bodiless = passage.method() == HttpMethod.HEAD || code == NO_CONTENT || code == NOT_MODIFIED;
        if (bodiless) {
            answer.end().compose(end -> out.end()).onComplete(done -> finish(request, done.succeeded()));
            return;
        }
        BodyChange change = passage.body().apply(out.headers());
        if (change != null) {
            out.headers().remove(HttpHeaders.CONTENT_LENGTH);
        }
        boolean measured = out.headers().contains(HttpHeaders.CONTENT_LENGTH);
        if (!measured && front.version() == HttpVersion.HTTP_1_0) {
            out.putHeader(HttpHeaders.CONNECTION, "close"); // The only way to show such a client the end of a body.
        } else if (!measured) {
            out.setChunked(true);
            // The body may arrive much later. An end that came with the head is sent with it, as gRPC requires.
            context.runOnContext(soon -> {
                if (!over && !out.headWritten()) {
                    out.writeHead();
                }
            });
        }
        pour(request, answer, out, change);
    }

    private void pour(
            HttpClientRequest request, HttpClientResponse answer, HttpServerResponse out, @Nullable BodyChange change) {
        Backpressure incoming = Backpressure.of(request, answer);
        valve = incoming;
        MeteredBody body = account == null ? null : account.download;
        answer.handler(chunk -> {
            if (over) {
                return;
            }
            Buffer changed = changed(change, chunk);
            if (changed == null) {
                finish(request, false);
                return;
            }
            if (MeteredBody.write(body, out, changed) && timer == NONE) {
                incoming.close();
                timer = context.owner().setTimer(settings.answerTimeout().toMillis(), fired -> finish(request, false));
                MeteredBody.whenDrained(body, out, drained -> letThrough());
            }
        });
        answer.exceptionHandler(failure -> finish(request, false));
        answer.endHandler(end -> {
            if (timer != NONE && request.version() != HttpVersion.HTTP_2) {
                incoming.open(); // The connection serves other clients from now on.
            }
            valve = null;
            if (!over) {
                if (change != null) {
                    out.write(Buffer.buffer(change.end()));
                }
                if (front.version() == HttpVersion.HTTP_2 || out.isChunked()) {
                    HopByHopHeaders.copyTrailers(answer, out);
                }
                out.end().onComplete(ended -> ended(request, ended.succeeded()));
            }
        });
    }

    /** What to send for a chunk; null for one that cannot be read. */
    private static @Nullable Buffer changed(@Nullable BodyChange change, Buffer chunk) {
        try {
            return change == null ? chunk : Buffer.buffer(change.next(chunk.getBytes()));
        } catch (RuntimeException malformed) {
            LOG.debug("a response has a malformed body", malformed);
            return null;
        }
    }

    private void ended(HttpClientRequest request, boolean complete) {
        finish(request, complete);
        if (front.version() == HttpVersion.HTTP_1_0) {
            front.connection().close();
        }
    }

    private void head(HttpClientResponse answer, HttpServerResponse out) {
        HopByHopHeaders.copy(answer.headers(), out.headers());
        out.setStatusCode(answer.statusCode());
        passage.answered().accept(out.headers());
        if (front.version() != HttpVersion.HTTP_2 && answer.statusMessage() != null) {
            out.setStatusMessage(answer.statusMessage());
        }
    }

    private void finish(HttpClientRequest request, boolean complete) {
        if (over) {
            return;
        }
        over = true;
        letThrough();
        if (!complete) {
            // The head has been sent: only a broken connection can still show that the response is incomplete.
            request.reset();
            front.response().reset();
        } else if (upgrade) {
            request.connection().close();
        } else if (!bodyEnded) {
            // The rest of the body is discarded, so that the next request can be read.
            request.reset();
            front.handler(null);
            front.resume();
        }
    }

    private void refuse(ProxyFailure.Kind kind, Backend backend, Throwable cause) {
        if (over || answered) {
            return;
        }
        over = true;
        LOG.debug("{}: {}", backend.authority(), kind, cause);
        if (!bodyEnded && !upgrade) {
            front.handler(null);
            front.resume();
        }
        passage.refused().accept(new ProxyFailure(kind, backend, cause));
    }

    void expire() {
        if (answered && back != null) {
            finish(back, false);
        } else if (!over) {
            refuse(ProxyFailure.Kind.LATE, passage.backends().getFirst(), new TimeoutException("no response in time"));
            release();
        }
    }

    /** The client has disconnected. */
    private void abandon() {
        if (!over) {
            release();
        }
    }

    private void release() {
        over = true;
        letThrough();
        if (back != null) {
            back.reset();
        }
    }

    private void stopTimer() {
        if (timer != NONE) {
            context.owner().cancelTimer(timer);
            timer = NONE;
        }
    }

    /** The connection must see its own end, even if nobody reads the data before it. */
    private void letThrough() {
        stopTimer();
        if (valve != null) {
            valve.open();
        }
    }
}
