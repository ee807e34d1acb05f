package dev.troupe.apiserver.verb;

import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.apiserver.request.WriteParameters;
import dev.troupe.apiserver.resource.ServedResource;
import dev.troupe.httpserver.Query;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.protocol.journal.Cause;
import dev.troupe.protocol.journal.Reason;
import dev.troupe.protocol.object.RequestOrigin;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteOptions;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An authenticated and authorized request for a resource, with its body.
 *
 * @param origin identifies the request in the writes that it causes; null if nothing does
 * @param body the request's body, which is empty if it has none
 * @param bodyWarnings receives the warnings about the body, which the client gets even if the request is refused
 */
public record ApiRequest(
        RequestInfo info,
        ServedResource resource,
        Query query,
        UserInfo caller,
        Headers headers,
        @Nullable RequestOrigin origin,
        byte[] body,
        Consumer<List<String>> bodyWarnings) {

    /** The maximum length of names for all kinds. */
    static final int MAX_NAME_LENGTH = 253;

    /** The relevant headers. */
    public record Headers(
            @Nullable String accept,
            @Nullable String contentType,
            @Nullable String userAgent) {}

    /** Describes a request for the verbs of a resource. */
    public static ApiRequest of(
            RequestContext requestContext, RequestInfo info, ServedResource resource, UserInfo caller, byte[] body) {
        HttpServerRequest request = requestContext.request();
        Headers headers = new Headers(
                request.getHeader(HttpHeaders.ACCEPT),
                request.getHeader(HttpHeaders.CONTENT_TYPE),
                request.getHeader(HttpHeaders.USER_AGENT));
        return new ApiRequest(
                info,
                resource,
                requestContext.query(),
                caller,
                headers,
                requestContext.origin(),
                body,
                requestContext::warnOfBody);
    }

    /**
     * The options of the write that this request asks for; see {@link WriteParameters#read}.
     *
     * @throws ApiException 422
     */
    WriteOptions writeOptions(String optionsKind, boolean apply, Instant now) {
        WriteOptions options = WriteParameters.read(query, optionsKind, apply, caller, headers.userAgent(), now)
                .causedBy(origin)
                .because(cause());
        return resource.mark(options);
    }

    /** The only cause that clients can give: a worker tells why it stopped containers. */
    private @Nullable Cause cause() {
        return query.has(Reason.STOPPED_PARAMETER) && caller.groups().contains(UserInfo.NODES)
                ? Reason.STOPPED.at(0).noting(query.text(Reason.STOPPED_PARAMETER))
                : null;
    }

    /**
     * The key of the object in the path.
     *
     * @throws ApiException 400 for a name that is invalid in a path, 404 for one that no object can have
     */
    public ResourceKey key() {
        checkPart("Name", info.name());
        checkPart("Namespace", info.namespace());
        ResourceKey key = resource.key(info.namespace(), info.name());
        if (info.name().length() > MAX_NAME_LENGTH) {
            throw ApiException.notFound(key);
        }
        return key;
    }

    private static void checkPart(String what, String part) {
        if (part.equals(".") || part.equals("..")) {
            throw invalidPart(what, part, "may not be '" + part + "'");
        }
        for (char c : new char[] {'/', '%'}) {
            if (part.indexOf(c) >= 0) {
                throw invalidPart(what, part, "may not contain '" + c + "'");
            }
        }
    }

    private static ApiException invalidPart(String what, String part, String why) {
        return ApiException.badRequest(what + " parameter invalid: \"" + part + "\": " + why);
    }
}
