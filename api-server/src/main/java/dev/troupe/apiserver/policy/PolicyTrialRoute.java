package dev.troupe.apiserver.policy;

import dev.troupe.api.ApiException;
import dev.troupe.apiserver.history.HistoryParts;
import dev.troupe.apiserver.history.HistoryRoute;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.protocol.object.UserInfo;

/** Says which past writes a policy would have refused. */
public final class PolicyTrialRoute implements HistoryRoute {
    public PolicyTrialRoute(HistoryParts parts) {}

    @Override
    public void serve(RequestInfo info, RequestContext requestContext, UserInfo caller) {
        throw ApiException.noSuchPath();
    }
}
