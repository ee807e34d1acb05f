package dev.troupe.proxy.engine;

import dev.troupe.api.Failures;
import dev.troupe.httpproxy.Backend;
import dev.troupe.httpproxy.ProxyRequest;
import dev.troupe.httpproxy.RequestAccount;
import dev.troupe.httpproxy.ResponseTracker;
import dev.troupe.httpproxy.ReverseProxy;
import dev.troupe.proxy.ingress.adapter.BackendChooser;
import dev.troupe.proxy.ingress.plan.ClientAffinity;
import dev.troupe.routes.Canary;
import dev.troupe.routes.Found;
import dev.troupe.routes.RateLimit;
import dev.troupe.routes.RegexBudget;
import dev.troupe.routes.RequestPath;
import dev.troupe.routes.RouteFilter;
import dev.troupe.routes.RouteName;
import dev.troupe.routes.Rule;
import dev.troupe.routes.ServiceBackendRef;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One request: finds its rule, applies the filters, and forwards it or answers it. Runs on the request's event loop. */
final class RouteExchange {
    private static final Logger LOG = LoggerFactory.getLogger(RouteExchange.class);

    private static final int FIRST_ERROR = 500;

    private final RouteEngine engine;
    private final HttpServerRequest request;
    private final Routes routes;
    private final ReverseProxy relay;
    private final Incoming incoming;
    private final long begunNanos = System.nanoTime();
    private @Nullable RouteName route;
    private @Nullable Filtered filtered;
    private @Nullable Backend backend;
    private int status;

    RouteExchange(RouteEngine engine, HttpServerRequest request, Routes routes, ReverseProxy relay) {
        this.engine = engine;
        this.request = request;
        this.routes = routes;
        this.relay = relay;
        int port = routes.publicPort(request.localAddress().port());
        this.incoming = new Incoming(request, ClientOrigin.of(request, port, engine.settings.trustedProxies()));
    }

    void begin() {
        request.pause();
        if (engine.settings.accessLog()) {
            ResponseTracker.whenEnded(request, () -> {
                if (filtered == null || filtered.logged) {
                    AccessLog.write(incoming, route, service(), status, System.nanoTime() - begunNanos);
                }
            });
        }
        attempt(this::route);
    }

    /** A step throws IllegalArgumentException if the request does not suit its rule. */
    private void attempt(Runnable step) {
        try {
            step.run();
        } catch (RegexBudget.Exhausted | RequestPath.Ambiguous refused) {
            answer(Reply.BAD_REQUEST, Failures.text(refused));
        } catch (IllegalArgumentException unfit) {
            // The message would quote a header, which can be a cookie.
            LOG.debug(
                    "a filter of {} does not suit a request: {}",
                    route,
                    unfit.getClass().getName());
            answer(Reply.BAD_REQUEST, "the request has characters that its route cannot put into a header");
        }
    }

    private void route() {
        String serverName = request.isSSL() ? request.connection().indicatedServerName() : null;
        if (serverName != null && routes.isMisdirected(serverName.toLowerCase(Locale.ROOT), incoming.host)) {
            answer(Reply.MISDIRECTED, "this host needs a connection of its own");
            return;
        }
        Found found = incoming.path.startsWith("/") ? routes.find(incoming.host, incoming.compared) : null;
        if (found == null) {
            answer(Reply.NOT_FOUND, routes.noMatch());
            return;
        }
        route = found.route();
        RequestAccount.assign(request, route, incoming.client.address());
        String path = RequestPath.forwarded(
                incoming.path, found, other -> routes.find(incoming.host, incoming.compared.withPath(other)));
        if (path == null) {
            throw new RequestPath.Ambiguous();
        }
        Filtered wanted = new Filtered(incoming, routes, found, path);
        filtered = wanted;
        if (wanted.reply != null) {
            answer(wanted.reply);
        } else if (LimitedBody.announcesMore(request, wanted.maxBytes)) {
            tooLarge(wanted);
        } else if (wanted.rate != null && !isWithin(wanted.rate, found.route())) {
            answer(Reply.UNAVAILABLE, "this client has sent too many requests");
        } else if (wanted.access == null) {
            choose(found.rule(), wanted);
        } else {
            new AccessCheck(engine, incoming, wanted, routes, relay)
                    .refusal(wanted.access)
                    .onSuccess(refusal ->
                            attempt(() -> refusal.ifPresentOrElse(this::answer, () -> choose(found.rule(), wanted))))
                    .onFailure(failure -> {
                        LOG.warn("cannot check who sends a request to {}", route, failure);
                        answer(Reply.INVALID, "the proxy cannot check who sends this request");
                    });
        }
    }

    private boolean isWithin(RateLimit limit, RouteName name) {
        if (limit.exempts(incoming.client.ip())) {
            return true;
        }
        RateLimiter.Client client = new RateLimiter.Client(name, incoming.client.address());
        boolean admitted = engine.limiter.admit(client, limit, begunNanos);
        if (admitted && limit.concurrent() > 0) {
            ResponseTracker.whenEnded(request, () -> engine.limiter.release(client));
        }
        return admitted;
    }

    private void choose(Rule rule, Filtered wanted) {
        if (request.response().closed()) {
            return;
        }
        if (wanted.service == null) {
            answer(Reply.INVALID, "the route has no valid backend; see its status");
            return;
        }
        String pod = wanted.cookie == null ? null : incoming.compared.cookie(wanted.cookie.name());
        if (wanted.canary instanceof Canary canary
                && !engine.backends.hasPod(wanted.service, pod)
                && engine.backends.serves(canary.service())
                && (engine.backends.hasPod(canary.service(), pod)
                        || canary.condition().holds(incoming.compared, ThreadLocalRandom.current()::nextInt))) {
            wanted.service = canary.service();
            route = canary.route();
        }
        BackendChooser.Wish wish = new BackendChooser.Wish(incoming.client.address(), pod, wanted.hashKey);
        engine.backends.choose(
                wanted.service,
                wish,
                request,
                wanted.headers,
                some -> {
                    String chosen = wanted.cookie == null ? "" : ClientAffinity.name(some.getFirst());
                    if (wanted.cookie != null && !chosen.equals(pod)) {
                        wanted.respondWith("Set-Cookie", wanted.cookie.header(chosen, incoming.client.secure()));
                    }
                    forward(rule, wanted, wanted.spoken(some));
                },
                this::answer);
    }

    private void forward(Rule rule, Filtered wanted, List<Backend> some) {
        ProxyRequest passage = new ProxyRequest(
                request.method(),
                wanted.uri,
                wanted.headers,
                some,
                head -> responding(request.response().getStatusCode(), head),
                _ -> null,
                failure -> answer(Reply.of(failure)),
                _ -> true,
                tried -> backend = tried);
        HttpServerRequest front = request;
        if (wanted.maxBytes != Long.MAX_VALUE && !request.headers().contains(HttpHeaders.CONTENT_LENGTH)) {
            front = new LimitedBody(front, wanted.maxBytes, () -> tooLarge(wanted));
        }
        if (!wanted.mirrors.isEmpty() && !ReverseProxy.asksForUpgrade(request)) {
            front = new MirroredRequest(front, engine.mirrorRoom, body -> mirror(wanted, passage, body));
        }
        if (rule.timeout() instanceof Duration timeout) {
            relay.pass(front, passage, timeout);
        } else if (wanted.timeouts instanceof RouteFilter.Timeouts timeouts) {
            Duration connect = Objects.requireNonNullElse(timeouts.connect(), engine.settings.connectTimeout());
            relay.pass(front, passage, connect, timeouts.inactivity(engine.settings.answerTimeout()));
        } else {
            relay.pass(front, passage);
        }
    }

    private void mirror(Filtered wanted, ProxyRequest passage, Buffer body) {
        for (ServiceBackendRef mirror : wanted.mirrors) {
            engine.backends.choose(
                    mirror,
                    new BackendChooser.Wish(incoming.client.address(), null, null),
                    request,
                    wanted.headers,
                    some -> relay.mirror(wanted.spoken(some).getFirst(), passage, body),
                    (code, why) -> LOG.debug("no copy is sent to {}: {}", mirror.service(), why));
        }
    }

    private void tooLarge(Filtered wanted) {
        if (request.response().headWritten()) {
            request.response().reset();
        } else {
            answer(Reply.TOO_LARGE, "the body has more than " + wanted.maxBytes + " bytes");
        }
    }

    private void answer(int code, String why) {
        answer(Reply.error(code, why));
    }

    private void answer(Reply reply) {
        HttpServerResponse response = request.response();
        if (!response.closed() && !response.ended()) {
            if (!request.isEnded()) {
                request.resume();
            }
            responding(reply.code(), response.headers());
            reply.send(response, routes.speaksGrpc() && incoming.compared.isGrpc());
        }
    }

    /** The head of the response is about to be sent. */
    private void responding(int code, MultiMap head) {
        status = code;
        if (filtered != null) {
            filtered.changeResponse(code, head);
        }
        if (route != null) {
            engine.metrics().count(route, service(), code, System.nanoTime() - begunNanos);
        }
        if (backend != null) {
            engine.metrics().recent.count(service(), backend.host(), code >= FIRST_ERROR);
        }
    }

    private String service() {
        return filtered == null || filtered.service == null ? "" : filtered.service.service();
    }
}
