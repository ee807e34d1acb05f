package dev.troupe.history;

import dev.troupe.api.KindDefinition;
import dev.troupe.api.openapi.OpenApiDocuments;
import dev.troupe.apiserver.ApiServerPorts;
import dev.troupe.apiserver.HistoryApi;
import dev.troupe.apiserver.discovery.NonResourceRoutes;
import dev.troupe.apiserver.flowcontrol.FlowControl;
import dev.troupe.apiserver.health.HealthHandler;
import dev.troupe.apiserver.request.PastPath;
import dev.troupe.apiserver.resource.ResourceRegistry;
import dev.troupe.apiserver.resource.ServedResource;
import dev.troupe.apiserver.resourcemetrics.MetricsVerb;
import dev.troupe.apiserver.review.Review;
import dev.troupe.apiserver.review.Reviews;
import dev.troupe.apiserver.verb.ApiRequest;
import dev.troupe.history.blame.BlameRoute;
import dev.troupe.history.logs.LogsRoute;
import dev.troupe.history.logs.PastLog;
import dev.troupe.history.past.Catalogs;
import dev.troupe.history.past.MomentRoute;
import dev.troupe.history.past.PastApi;
import dev.troupe.history.policy.PolicyTrialRoute;
import dev.troupe.history.query.HistoryHandler;
import dev.troupe.history.query.HistoryParts;
import dev.troupe.history.query.HistoryRoute;
import dev.troupe.history.query.KeptRoute;
import dev.troupe.history.query.MarksRoute;
import dev.troupe.history.query.VersionsRoute;
import dev.troupe.history.undo.UndoRoute;
import dev.troupe.history.usage.MemoryBeforeKill;
import dev.troupe.history.usage.UsageRoute;
import dev.troupe.history.why.WhyRoute;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.simulation.Planner;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The table of the history's routes.
 *
 * @param planner says what would follow from a change
 */
public record HistoryRoutes(Planner planner) implements HistoryApi.Factory {
    @Override
    public HistoryApi create(HistoryApi.ServerParts server) {
        ApiServerPorts ports = server.ports();
        HistoryParts parts = new HistoryParts(
                ports.history(),
                server.authorizer(),
                ports.feed(),
                ports.kinds(),
                ports.clock(),
                server.verbs().workers());
        LogsRoute logs = new LogsRoute(parts, server.logs());
        Map<String, HistoryRoute> routes = new HashMap<>(Map.of(
                "get at", new MomentRoute(parts),
                "get blame", new BlameRoute(parts),
                "get kept", new KeptRoute(parts),
                "get versions", new VersionsRoute(parts),
                "get usage", new UsageRoute(parts, server.usages()),
                "get marks", new MarksRoute(parts),
                "get why", new WhyRoute(parts, server.logs(), new MemoryBeforeKill(parts, server.usages())),
                "post undo", new UndoRoute(parts, server.loopback()),
                "post policy-trial", new PolicyTrialRoute(parts, ports.hooks().conversions()),
                "post plan", new PlanRoute(planner)));
        routes.put("get logs", logs);
        routes.put("delete logs", logs::erase);
        return new Served(
                new HistoryHandler(parts, routes),
                new PastApi(
                        parts,
                        catalogs(server),
                        server.verbs(),
                        server.watches(),
                        server.usages(),
                        new PastLog(parts, server.logs())));
    }

    private static Catalogs catalogs(HistoryApi.ServerParts server) {
        ApiServerPorts ports = server.ports();
        List<KindDefinition> ofCaller = Reviews.all(server.authorizer(), ports.tokens()).stream()
                .map(Review::kind)
                .filter(kind -> PastPath.ABOUT_THE_CALLER.contains(kind.resource()))
                .toList();
        return new Catalogs(
                ports.history(),
                kinds -> new ResourceRegistry(
                        kinds,
                        ofCaller,
                        List.of(MetricsVerb.ofNodes(), MetricsVerb.ofPods()),
                        ports.hooks().conversions(),
                        ports.feed()),
                served -> new NonResourceRoutes(
                        new HealthHandler(ports.checks()),
                        served,
                        OpenApiDocuments.builtIn(),
                        server.address(),
                        ports.issuer(),
                        (_, document) -> document));
    }

    private record Served(HistoryHandler handler, PastApi past) implements HistoryApi {
        @Override
        public void serve(RequestInfo info, RequestContext requestContext, UserInfo caller) {
            handler.serve(info, requestContext, caller);
        }

        @Override
        public void servePast(
                PastPath path,
                RequestInfo info,
                UserInfo caller,
                RequestContext requestContext,
                FlowControl flows,
                Function<ServedResource, ApiRequest> request) {
            past.serve(path, info, caller, requestContext, flows, request);
        }
    }
}
