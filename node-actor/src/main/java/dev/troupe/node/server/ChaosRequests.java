package dev.troupe.node.server;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.httpserver.Answer;
import dev.troupe.httpserver.RequestBody;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.node.chaos.NodeDamage;
import dev.troupe.protocol.node.NodeFault;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.util.Optional;

/** Serves {@link NodeFault#PATH}. */
final class ChaosRequests {
    private static final int OK = 200;
    private static final int MAX_BODY_BYTES = 256 * 1024;

    private final Vertx vertx;
    private final NodeDamage damage;

    ChaosRequests(Vertx vertx, NodeDamage damage) {
        this.vertx = vertx;
        this.damage = damage;
    }

    /** Call this on the event loop of the request's connection. */
    void handle(HttpMethod method, RequestContext requestContext) {
        if (method != HttpMethod.GET && method != HttpMethod.POST) {
            throw ApiException.methodNotAllowed(NodeFault.PATH + " takes GET and POST");
        }
        requestContext.send(RequestBody.read(requestContext.request(), MAX_BODY_BYTES, requestContext.turn())
                .thenCompose(body ->
                        vertx.executeBlocking(() -> answer(method, body), false).toCompletionStage()));
        requestContext.request().resume();
    }

    private Answer answer(HttpMethod method, byte[] body) {
        if (method == HttpMethod.POST) {
            try {
                damage.begin(fault(body));
            } catch (IOException e) {
                throw ApiException.internal(Failures.text(e));
            }
        }
        return Answer.json(OK, Json.toTree(damage.state()));
    }

    private static NodeFault fault(byte[] body) {
        try {
            return Optional.ofNullable(Json.mapper().readValue(body, NodeFault.class))
                    .orElseThrow(() -> new IOException("it is null"));
        } catch (IOException e) {
            throw ApiException.badRequest("the body is no fault: " + Failures.text(e));
        }
    }
}
