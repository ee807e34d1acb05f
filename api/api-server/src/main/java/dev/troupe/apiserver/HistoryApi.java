package dev.troupe.apiserver;

import dev.troupe.api.ApiException;
import dev.troupe.apiserver.flowcontrol.FlowControl;
import dev.troupe.apiserver.node.LogTails;
import dev.troupe.apiserver.node.PastUsages;
import dev.troupe.apiserver.request.PastPath;
import dev.troupe.apiserver.resource.ServedResource;
import dev.troupe.apiserver.verb.ApiRequest;
import dev.troupe.apiserver.verb.VerbDependencies;
import dev.troupe.apiserver.watch.WatchSettings;
import dev.troupe.authorization.Authorizer;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.protocol.object.UserInfo;
import java.util.function.Function;

/** Serves the paths of the cluster's history, below {@code /troupe/}. The module {@code history} implements it. */
public interface HistoryApi {
    /** The API of a server without a history. */
    HistoryApi NONE = new HistoryApi() {};

    /** Creates it once for a server. */
    @FunctionalInterface
    interface Factory {
        HistoryApi create(ServerParts server);
    }

    /**
     * What the history shares with the API of the present.
     *
     * @param address the host and port that discovery names
     */
    record ServerParts(
            ApiServerPorts ports,
            Authorizer authorizer,
            VerbDependencies verbs,
            WatchSettings watches,
            LogTails logs,
            Loopback loopback,
            PastUsages usages,
            String address) {}

    /** Answers an authorized request, on its event loop. */
    default void serve(RequestInfo info, RequestContext requestContext, UserInfo caller) {
        throw ApiException.noSuchPath();
    }

    /**
     * Answers an authorized request to the API as it was, on its event loop.
     *
     * @param info the request without the revision
     * @param request describes it for the verbs of a resource
     */
    default void servePast(
            PastPath path,
            RequestInfo info,
            UserInfo caller,
            RequestContext requestContext,
            FlowControl flows,
            Function<ServedResource, ApiRequest> request) {
        throw ApiException.noSuchPath();
    }
}
