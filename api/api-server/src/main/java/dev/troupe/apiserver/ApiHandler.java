package dev.troupe.apiserver;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition.CustomVersions;
import dev.troupe.api.validation.ObjectWarnings;
import dev.troupe.apiserver.aggregation.Aggregator;
import dev.troupe.apiserver.aggregation.RemoteGroups;
import dev.troupe.apiserver.audit.Auditor;
import dev.troupe.apiserver.discovery.NonResourceRoutes;
import dev.troupe.apiserver.flowcontrol.FlowControl;
import dev.troupe.apiserver.join.JoinEndpoint;
import dev.troupe.apiserver.limit.Connections;
import dev.troupe.apiserver.monitoring.RequestMetrics;
import dev.troupe.apiserver.monitoring.RequestTraces;
import dev.troupe.apiserver.page.WebPage;
import dev.troupe.apiserver.request.PastPath;
import dev.troupe.apiserver.request.RequestTimeout;
import dev.troupe.apiserver.resource.ResourceRegistry;
import dev.troupe.apiserver.resource.ServedResource;
import dev.troupe.apiserver.verb.ApiRequest;
import dev.troupe.apiserver.verb.Verb;
import dev.troupe.apiserver.verb.VerbTable;
import dev.troupe.apiserver.worker.WorkerActionRequests;
import dev.troupe.apiserver.worker.WorkerApi;
import dev.troupe.authentication.Authenticator;
import dev.troupe.authorization.Authorizer;
import dev.troupe.authorization.HistoryPaths;
import dev.troupe.authorization.Impersonation;
import dev.troupe.httpserver.Answer;
import dev.troupe.httpserver.DebugFlags;
import dev.troupe.httpserver.EventLoop;
import dev.troupe.httpserver.HealthMetrics;
import dev.troupe.httpserver.MetricsAnswer;
import dev.troupe.httpserver.Query;
import dev.troupe.httpserver.RequestBody;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.httpserver.UpgradablePosts;
import dev.troupe.protocol.join.JoinRequest;
import dev.troupe.protocol.node.SimulatedWorkers;
import dev.troupe.protocol.node.WorkerPaths;
import dev.troupe.protocol.object.LargeWork;
import dev.troupe.protocol.object.UserInfo;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Handles every request: authenticates and authorizes it, and calls the verb that serves it. */
final class ApiHandler {
    /** Paths with slow responses: documents of megabytes, and checks that query a database or a runtime. */
    private static final List<String> SLOW_PATHS =
            List.of("/openapi/", "/healthz", "/livez", "/readyz", HealthMetrics.PATH);

    /** Parsing a larger body than this would delay other requests on the event loop. */
    private static final int LARGE_BODY_BYTES = 64 * 1024;

    private final Authenticator authenticator;
    private final Authorizer authorizer;
    private final Impersonation impersonation;
    private final ResourceRegistry resources;
    private final VerbTable verbs;
    private final NonResourceRoutes paths;
    private final Aggregator aggregator;
    private final RemoteGroups remoteGroups;
    private final HistoryApi history;
    private final RegistryApi registry;
    private final JoinEndpoint joins;
    private final WorkerApi workerApi;
    private final WorkerActionRequests workerActions;
    private final Executor workers;
    private final int maxBodyBytes;
    private final Connections connections;
    private final FlowControl flows;
    private final Supplier<List<MetricSnapshot>> computed;
    private final @Nullable Auditor auditor;
    private final RequestMetrics metrics;

    ApiHandler(
            Authenticator authenticator,
            Authorizer authorizer,
            ResourceRegistry resources,
            VerbTable verbs,
            NonResourceRoutes paths,
            Aggregator aggregator,
            RemoteGroups remoteGroups,
            HistoryApi history,
            RegistryApi registry,
            JoinEndpoint joins,
            WorkerApi workerApi,
            WorkerActionRequests workerActions,
            Executor workers,
            int maxBodyBytes,
            Connections connections,
            FlowControl flows,
            Supplier<List<MetricSnapshot>> computed,
            @Nullable Auditor auditor) {
        this.authenticator = authenticator;
        this.authorizer = authorizer;
        this.impersonation = new Impersonation(authorizer);
        this.resources = resources;
        this.verbs = verbs;
        this.paths = paths;
        this.aggregator = aggregator;
        this.remoteGroups = remoteGroups;
        this.history = history;
        this.registry = registry;
        this.joins = joins;
        this.workerApi = workerApi;
        this.workerActions = workerActions;
        this.workers = workers;
        this.maxBodyBytes = maxBodyBytes;
        this.connections = connections;
        this.flows = flows;
        this.computed = computed;
        this.auditor = auditor;
        this.metrics = new RequestMetrics(resources);
    }

    /** Answers a request; must be called on the event loop of its connection. */
    void handle(HttpServerRequest request) {
        RequestContext requestContext =
                new RequestContext(request, Vertx.currentContext(), Query.parse(request.query()));
        try {
            if (WebPage.covers(request.path())) {
                WebPage.serve(requestContext);
            } else {
                serve(requestContext);
            }
        } catch (RuntimeException e) {
            requestContext.fail(e);
        }
    }

    private void serve(RequestContext requestContext) {
        HttpServerRequest request = requestContext.request();
        String path = request.path();
        if (path == null || path.isEmpty() || path.charAt(0) != '/') {
            throw ApiException.badRequest("the request has no path");
        }
        HttpMethod method = UpgradablePosts.method(request);
        // Rights, flow schemas and audit policies are about the resource, whether it is read now or in the past.
        PastPath past = PastPath.takeFrom(path, request.headers());
        RequestInfo info = RequestInfo.of(method, past == null ? path : past.rest(), requestContext.query());
        // The past is slower, and must not count in the latencies of its resource.
        metrics.follow(requestContext, past == null || info.mayLast() ? info : past.request(), method);
        if (auditor != null) {
            requestContext.follow(auditor.follow(requestContext, info.selecting(requestContext.query())));
        }
        if (registry.covers(path)) {
            registry.prepare(request);
        }
        authenticate(requestContext, user -> {
            RequestTraces.follow(requestContext, info, method, user);
            requestContext.audit().received(user, () -> serve(requestContext, info, method, user, past));
        });
    }

    /** The first token with a new key of its issuer waits until the key is fetched. */
    private void authenticate(RequestContext requestContext, Consumer<UserInfo> next) {
        HttpServerRequest request = requestContext.request();
        UserInfo user;
        try {
            user = authenticator.authenticate(request);
        } catch (ApiException refusal) {
            CompletionStage<Void> key = authenticator.awaited(request);
            if (key == null) {
                throw refusal;
            }
            request.pause();
            key.whenComplete((fetched, failure) -> EventLoop.run(requestContext.context(), () -> {
                request.resume();
                try {
                    next.accept(authenticator.authenticate(request));
                } catch (RuntimeException e) {
                    requestContext.fail(e);
                }
            }));
            return;
        }
        next.accept(user);
    }

    /** @param user the authenticated one */
    private void serve(
            RequestContext requestContext,
            RequestInfo info,
            HttpMethod method,
            UserInfo user,
            @Nullable PastPath past) {
        HttpServerRequest request = requestContext.request();
        UserInfo caller = requestContext
                .audit()
                .actsAs(impersonation.caller(user, request.headers(), info, requestContext.query()));
        if (!caller.user().equals(Authenticator.ANONYMOUS.user())) {
            connections.known(request.connection(), user);
        }
        RequestTimeout.check(info, requestContext.query());
        if (past == null && registry.covers(info.path())) {
            registry.serve(requestContext, caller);
        } else if (past == null) {
            flows.enter(requestContext, info, caller, () -> serveInTurn(requestContext, info, method, caller));
        } else {
            // An impersonation that is constrained to some resources does not extend to their past.
            impersonation.caller(user, request.headers(), past.request(), requestContext.query());
            flows.enter(requestContext, info, caller, () -> servePast(requestContext, past, info, method, caller));
        }
    }

    private void servePast(
            RequestContext requestContext, PastPath past, RequestInfo info, HttpMethod method, UserInfo caller) {
        Query query = requestContext.query();
        RequestInfo asked = info.selecting(query);
        requestContext
                .audit()
                .authorized(() -> authorizer
                        .refusal(caller, past.request(), query)
                        .or(() -> authorizer.refusal(caller, asked, query)));
        authorizer.check(caller, past.request(), query);
        if (PastPath.isAboutTheCaller(info)) {
            serveInTurn(requestContext, info, method, caller);
            return;
        }
        past.requireReading(info);
        authorizer.check(caller, asked, query);
        history.servePast(
                past,
                info,
                caller,
                requestContext,
                flows,
                resource -> ApiRequest.of(requestContext, info, resource, caller, new byte[0]));
    }

    private void serveInTurn(RequestContext requestContext, RequestInfo info, HttpMethod method, UserInfo caller) {
        HttpServerRequest request = requestContext.request();
        RequestInfo asked = info.selecting(requestContext.query());
        requestContext.audit().authorized(() -> authorizer.refusal(caller, asked, requestContext.query()));
        authorizer.check(caller, asked, requestContext.query());
        if (aggregator.pass(requestContext, info, caller)) {
            return;
        }
        if (!info.resourceRequest()) {
            serveOther(info, requestContext, caller);
            return;
        }
        ServedResource resource = resources.find(info);
        if (resource != null) {
            serveResource(requestContext, info, method, caller, resource);
            return;
        }
        request.pause();
        resources
                .findNew(info)
                .whenComplete((found, failure) -> EventLoop.run(requestContext.context(), () -> {
                    request.resume();
                    try {
                        if (failure != null) {
                            throw new CompletionException(failure);
                        }
                        if (found == null) {
                            throw ApiException.noSuchPath();
                        }
                        serveResource(requestContext, info, method, caller, found);
                    } catch (RuntimeException e) {
                        requestContext.fail(e);
                    }
                }));
    }

    private void serveResource(
            RequestContext requestContext,
            RequestInfo info,
            HttpMethod method,
            UserInfo caller,
            ServedResource resource) {
        HttpServerRequest request = requestContext.request();
        Verb verb = verbs.find(info, resource);
        ObjectWarnings.ofKind(resource.kind()).forEach(requestContext::warn);
        CustomVersions custom = resource.kind().custom();
        String deprecation = custom == null ? "" : custom.deprecation(resource.version());
        if (!deprecation.isEmpty()) {
            requestContext.warn(deprecation);
        }
        if (!verb.readsBody()) {
            request.pause();
            verb.serve(ApiRequest.of(requestContext, info, resource, caller, new byte[0]), requestContext);
        } else if (method == HttpMethod.GET) {
            verb.serve(ApiRequest.of(requestContext, info, resource, caller, new byte[0]), requestContext);
        } else {
            withBody(requestContext, info, resource, caller, verb);
        }
    }

    private void withBody(
            RequestContext requestContext, RequestInfo info, ServedResource resource, UserInfo caller, Verb verb) {
        RequestBody.read(requestContext.request(), maxBodyBytes, requestContext.turn())
                .whenComplete((body, failure) -> {
                    if (failure != null) {
                        requestContext.fail(failure);
                        return;
                    }
                    ApiRequest request = ApiRequest.of(requestContext, info, resource, caller, body);
                    requestContext
                            .audit()
                            .body(body, request.headers().contentType(), resource.kind(), resource.schema());
                    if (resource.conversion().isSlow()) {
                        workers.execute(() -> serveSafely(verb, request, requestContext));
                    } else if (body.length > LARGE_BODY_BYTES) {
                        Executor other =
                                body.length > LargeWork.BYTES ? LargeWork.BODIES.forBytes(body.length) : workers;
                        other.execute(() -> serveSafely(verb, request, requestContext));
                    } else {
                        serveSafely(verb, request, requestContext);
                    }
                });
    }

    private static void serveSafely(Verb verb, ApiRequest request, RequestContext requestContext) {
        try {
            verb.serve(request, requestContext);
        } catch (RuntimeException e) {
            requestContext.fail(e);
        }
    }

    private void serveOther(RequestInfo info, RequestContext requestContext, UserInfo caller) {
        if (info.isPostTo(JoinRequest.PATH)) {
            joins.serve(requestContext, caller);
            return;
        }
        if (info.verb().equals("get") && info.path().equals(JoinRequest.PATH)) {
            joins.describe(requestContext);
            return;
        }
        if (!WorkerPaths.node(info.path()).isEmpty()) {
            workerApi.serve(info, requestContext, caller);
            return;
        }
        if (info.path().startsWith(SimulatedWorkers.PATH)) {
            workerActions.serve(info, requestContext);
            return;
        }
        if (DebugFlags.covers(info.path())) {
            DebugFlags.serve(info.path(), requestContext);
            return;
        }
        if (HistoryPaths.covers(info.path())) {
            history.serve(info, requestContext, caller);
            return;
        }
        if (!info.verb().equals("get") && !info.verb().equals("head")) {
            throw ApiException.methodNotAllowed("the server does not allow this method on the requested resource");
        }
        if (info.path().equals("/metrics")) {
            requestContext.send(CompletableFuture.supplyAsync(
                    () -> MetricsAnswer.ofControlNode(requestContext, computed.get()), workers));
            return;
        }
        ObjectNode remote = info.path().startsWith("/apis/") ? remoteGroups.group(info.path()) : null;
        if (remote != null
                && resources.listed().versions(Json.text(remote, "name")).isEmpty()) {
            requestContext.send(Answer.json(200, remote));
            return;
        }
        if (SLOW_PATHS.stream().anyMatch(info.path()::startsWith)) {
            requestContext.send(
                    CompletableFuture.supplyAsync(() -> paths.answer(info.path(), requestContext), workers));
        } else {
            requestContext.send(paths.answer(info.path(), requestContext));
        }
    }
}
