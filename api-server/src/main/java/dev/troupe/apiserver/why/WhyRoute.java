package dev.troupe.apiserver.why;

import dev.troupe.api.ApiException;
import dev.troupe.apiserver.history.HistoryParts;
import dev.troupe.apiserver.history.HistoryRoute;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.protocol.object.UserInfo;

/** Gives the chain of causes of an object. */
public final class WhyRoute implements HistoryRoute {
    public WhyRoute(HistoryParts parts) {}

    @Override
    public void serve(RequestInfo info, RequestContext requestContext, UserInfo caller) {
        throw ApiException.noSuchPath();
    }
}
