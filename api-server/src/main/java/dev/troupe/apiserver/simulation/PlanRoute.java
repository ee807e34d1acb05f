package dev.troupe.apiserver.simulation;

import dev.troupe.api.ApiException;
import dev.troupe.apiserver.history.HistoryParts;
import dev.troupe.apiserver.history.HistoryRoute;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.protocol.object.UserInfo;

/** Says what would follow from a change. */
public final class PlanRoute implements HistoryRoute {
    public PlanRoute(HistoryParts parts) {}

    @Override
    public void serve(RequestInfo info, RequestContext requestContext, UserInfo caller) {
        throw ApiException.noSuchPath();
    }
}
