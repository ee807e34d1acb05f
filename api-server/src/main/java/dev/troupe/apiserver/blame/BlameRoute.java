package dev.troupe.apiserver.blame;

import dev.troupe.api.ApiException;
import dev.troupe.apiserver.history.HistoryParts;
import dev.troupe.apiserver.history.HistoryRoute;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.protocol.object.UserInfo;

/** Says who set each field of an object. */
public final class BlameRoute implements HistoryRoute {
    public BlameRoute(HistoryParts parts) {}

    @Override
    public void serve(RequestInfo info, RequestContext requestContext, UserInfo caller) {
        throw ApiException.noSuchPath();
    }
}
