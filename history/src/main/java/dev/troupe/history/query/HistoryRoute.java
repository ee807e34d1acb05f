package dev.troupe.history.query;

import dev.troupe.httpserver.RequestContext;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.protocol.object.UserInfo;

/** Serves one path below {@code /troupe/}. */
@FunctionalInterface
public interface HistoryRoute {
    /** Answers a request, on its event loop. The route shows only what the caller may read. */
    void serve(RequestInfo info, RequestContext requestContext, UserInfo caller);
}
