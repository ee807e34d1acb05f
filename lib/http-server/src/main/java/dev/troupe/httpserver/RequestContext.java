package dev.troupe.httpserver;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Warnings;
import dev.troupe.httpproxy.TcpKeepAlive;
import dev.troupe.protocol.object.RequestOrigin;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One request and its response. The response is sent on the connection's event loop; any thread may provide it. */
public final class RequestContext {
    private static final Logger LOG = LoggerFactory.getLogger(RequestContext.class);

    /** The header with a request's id, in requests and responses. */
    public static final HeaderName ID_HEADER = HeaderName.of("Audit-ID");

    private static final HeaderName CONTENT_TYPE = HeaderName.of("Content-Type");
    private static final HeaderName CACHE_CONTROL = HeaderName.of("Cache-Control");
    private static final CharSequence JSON = HttpHeaders.createOptimized(Answer.JSON);
    private static final CharSequence NO_CACHE = HttpHeaders.createOptimized("no-cache, private");

    private static final int INTERNAL_ERROR = 500;
    private static final int TOO_LARGE = 413;

    private final HttpServerRequest request;
    private final Context context;
    private final Query query;
    private final JsonFormat presentation;
    private volatile Set<String> warnings = Set.of();
    private volatile List<String> ofBody = List.of();
    private volatile Turn turn = Turn.FREE;
    private volatile AuditTrail audit = AuditTrail.NONE;
    private volatile @Nullable String traceparent;
    private long queuedNanos;

    public RequestContext(HttpServerRequest request, Context context, Query query) {
        this.request = request;
        this.context = context;
        this.query = query;
        this.presentation = JsonFormat.of(request, query);
    }

    public HttpServerRequest request() {
        return request;
    }

    /** The server resources that the request uses until its response has been sent. */
    public Turn turn() {
        return turn;
    }

    /** Sets these resources; call this first. */
    public void take(Turn taken) {
        turn = taken;
    }

    /** How long the request has waited for these resources. Only for its event loop. */
    public long queuedNanos() {
        return queuedNanos;
    }

    public void queued(long nanos) {
        queuedNanos = nanos;
    }

    /** What the audit log learns about the request. */
    public AuditTrail audit() {
        return audit;
    }

    /** Sets the trail; call this before the request is authenticated. */
    public void follow(AuditTrail trail) {
        audit = trail;
    }

    /** Sets the span of the request; call this before the request is handled. */
    public void trace(@Nullable String span) {
        traceparent = span;
    }

    /** The event loop of this request. */
    public Context context() {
        return context;
    }

    public Query query() {
        return query;
    }

    /** Sends the response of a stage, or a Status if it fails. */
    public void send(CompletionStage<Answer> stage) {
        stage.whenComplete((answer, failure) -> {
            if (failure != null) {
                fail(failure);
            } else {
                send(answer);
            }
        });
    }

    /** Responds with an error: an {@link ApiException} as it is, others as internal errors. */
    public void fail(Throwable failure) {
        send(Answer.refusal(refusal(failure)));
    }

    /** Converts a failure to an ApiException; logs unexpected ones. */
    public ApiException refusal(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        if (cause instanceof ApiException status) {
            return status;
        }
        logFailure("{} {} failed", cause);
        audit.broke();
        return ApiException.internal(Failures.text(cause));
    }

    /** @param message with places for the method and the path */
    private void logFailure(String message, Throwable cause) {
        LOG.atError().addKeyValue("requestId", id()).setCause(cause).log(message, request.method(), request.path());
    }

    /** What identifies this request in the writes that it causes; null if it has no id and no trace. */
    public @Nullable RequestOrigin origin() {
        return RequestOrigin.of(knownId(), traceparent);
    }

    /** The id that the client or the audit log has given the request; null if neither has. */
    private @Nullable String knownId() {
        String known = request.response().headers().get(ID_HEADER.lowerCase());
        String id = known == null ? request.getHeader(ID_HEADER.lowerCase()) : known;
        return id == null || id.isEmpty() ? null : id;
    }

    /** Identifies the request in the node's log and the audit log. The client gets it too, or has sent it. */
    public String id() {
        HttpServerResponse response = request.response();
        String known = response.headers().get(ID_HEADER.lowerCase());
        if (known != null) {
            return known;
        }
        String id = sentId(request);
        if (!response.headWritten()) {
            ID_HEADER.respond(request, id);
        }
        return id;
    }

    /** The id that the client has sent, or a new one. */
    public static String sentId(HttpServerRequest request) {
        String sent = request.getHeader(ID_HEADER.lowerCase());
        return sent == null || sent.isEmpty() ? UUID.randomUUID().toString() : sent;
    }

    /** Formats the response on the caller's thread, a long one never on an event loop, and sends it on the event loop. */
    public void send(Answer answer) {
        if (presentation.isSlowFor(answer) && Context.isOnEventLoopThread()) {
            Thread.startVirtualThread(() -> send(answer));
            return;
        }
        Answer plain = answer;
        Answer shown;
        try {
            shown = presentation.apply(answer);
        } catch (RuntimeException e) {
            logFailure("{} {}: cannot format the response", e);
            shown = Answer.refusal(ApiException.internal(Failures.text(e)));
            plain = shown;
        }
        Answer known = plain;
        Answer ready = shown;
        if (Vertx.currentContext() == context) {
            conclude(known, ready);
        } else {
            EventLoop.run(context, () -> conclude(known, ready));
        }
    }

    /** Reports the response to the audit log, and then sends it. */
    private void conclude(Answer plain, Answer shown) {
        if (!isOver() && !turn.answer(shown.content(), this::breakOff)) {
            Answer busy = Answer.refusal(Turn.BUSY);
            conclude(busy, busy);
            return;
        }
        audit.answered(plain, () -> writeSafely(shown));
    }

    private boolean isOver() {
        return request.response().ended() || request.response().closed();
    }

    /** Responds with an error if writing fails, so that the client does not wait forever. */
    private void writeSafely(Answer answer) {
        try {
            write(answer);
        } catch (RuntimeException e) {
            logFailure("{} {}: cannot write the response", e);
            turn.over();
            if (request.response().headWritten()) {
                request.response().reset();
            } else {
                request.response().setStatusCode(INTERNAL_ERROR).end();
            }
        }
    }

    /** The client has not read the response in time. */
    private void breakOff() {
        LOG.debug(
                "{} {}: closing the connection, the client does not read the response",
                request.method(),
                request.path());
        EventLoop.run(context, () -> {
            if (request.version() == HttpVersion.HTTP_2) {
                request.response().reset();
            } else {
                TcpKeepAlive.cut(request.connection());
            }
        });
    }

    /** Adds a warning to any response. */
    public void warn(String warning) {
        warn(List.of(warning));
    }

    /** Sets the warnings about the request's body, which a refusal carries too; may be called by any thread. */
    public void warnOfBody(List<String> found) {
        ofBody = found;
    }

    private void warn(List<String> more) {
        if (!more.isEmpty()) {
            Set<String> all = new LinkedHashSet<>(warnings);
            all.addAll(more);
            warnings = all;
            request.response().headers().set("Warning", WarningHeader.of(all));
        }
    }

    private void write(Answer answer) {
        if (isOver()) {
            turn.over();
            return;
        }
        HttpServerResponse response = request.response();
        response.setStatusCode(answer.code());
        CONTENT_TYPE.respond(request, answer.contentType().equals(Answer.JSON) ? JSON : answer.contentType());
        CACHE_CONTROL.respond(request, NO_CACHE);
        warn(Warnings.join(ofBody, answer.warnings()));
        for (Map.Entry<String, String> header : answer.headers().entrySet()) {
            response.putHeader(header.getKey(), header.getValue());
        }
        if (!request.isEnded()) {
            // Discard the rest of the body, so that the next request can be read.
            request.resume();
        }
        if (answer.code() == TOO_LARGE) {
            if (request.version() != HttpVersion.HTTP_2) {
                // HTTP/2 forbids the header.
                response.putHeader("Connection", "close");
            }
            OversizedBody.refuse(request, answer.content(), context.owner()).onComplete(sent -> turn.over());
        } else if (request.method() == HttpMethod.HEAD) {
            response.putHeader("Content-Length", Long.toString(answer.content().length()))
                    .end()
                    .onComplete(sent -> turn.over());
        } else {
            BodyTransfer.start(context, response, answer.content(), turn);
        }
    }
}
