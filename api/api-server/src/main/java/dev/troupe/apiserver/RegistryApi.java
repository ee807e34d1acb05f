package dev.troupe.apiserver;

import dev.troupe.api.ApiException;
import dev.troupe.authorization.Authorizer;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.UserInfo;
import io.vertx.core.http.HttpServerRequest;

/** Serves the paths of the registry of images, below {@code /v2/}. The module {@code registry} implements it. */
public interface RegistryApi {
    /** The API of a server whose registry is off. */
    RegistryApi NONE = new RegistryApi() {};

    /** Creates it once for a server. */
    @FunctionalInterface
    interface Factory {
        /** @param objects the way to the entities through admission */
        RegistryApi create(Authorizer authorizer, ObjectClient objects);
    }

    default boolean covers(String path) {
        return false;
    }

    /** Called before a request is authenticated, because clients of registries log in differently. */
    default void prepare(HttpServerRequest request) {}

    /** Authorizes and answers a request. Called on its event loop, and without a seat: transfers take minutes. */
    default void serve(RequestContext requestContext, UserInfo caller) {
        throw ApiException.noSuchPath();
    }
}
