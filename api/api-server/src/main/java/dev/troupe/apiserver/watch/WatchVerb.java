package dev.troupe.apiserver.watch;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.apiserver.render.Renderers;
import dev.troupe.apiserver.render.ResponseSerializer;
import dev.troupe.apiserver.request.ListParameters;
import dev.troupe.apiserver.request.Selection;
import dev.troupe.apiserver.verb.ApiRequest;
import dev.troupe.apiserver.verb.IncompleteLists;
import dev.troupe.apiserver.verb.ResourceVersionWait;
import dev.troupe.apiserver.verb.Verb;
import dev.troupe.apiserver.verb.VerbDependencies;
import dev.troupe.conversion.Conversion;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.kubeletapi.stream.WebSockets;
import dev.troupe.protocol.feed.ChangeFeed;
import io.vertx.core.Future;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Watches a collection, in a response or over a WebSocket. Invalid requests receive an error response. As clients expect, every later error is an ERROR
 * event in the stream.
 */
public final class WatchVerb implements Verb {
    private final VerbDependencies dependencies;
    private final WatchSettings settings;

    public WatchVerb(VerbDependencies dependencies, WatchSettings settings) {
        this.dependencies = dependencies;
        this.settings = settings;
    }

    @Override
    public void serve(ApiRequest request, RequestContext requestContext) {
        ResponseSerializer serializer = dependencies
                .renderers()
                .choose(request.resource(), request.headers().accept(), request.query());
        Renderers.checkStream(request.headers().accept());
        ListParameters parameters =
                ListParameters.read(request.query(), true, request.resource().kind());
        Selection selection = Selection.of(request.info(), request.resource(), request.query());
        long timeoutSeconds = timeoutSeconds(request.query().number("timeoutSeconds"));
        WatchFormat format = dependencies
                        .renderers()
                        .inProtobuf(request.resource(), request.headers().accept())
                ? WatchFormat.PROTOBUF
                : WatchFormat.JSON;
        boolean bookmarks = request.query().flag("allowWatchBookmarks");
        open(requestContext, format)
                .map(transport -> new WatchStream(requestContext, serializer, format, transport, bookmarks, settings))
                .onSuccess(stream -> {
                    stream.open(timeoutSeconds, settings);
                    try {
                        subscribe(stream, request, parameters, selection);
                    } catch (RuntimeException e) {
                        stream.fail(e);
                    }
                })
                .onFailure(failure -> requestContext.fail(
                        ApiException.badRequest("invalid WebSocket handshake: " + Failures.text(failure))));
    }

    private static Future<WatchTransport> open(RequestContext requestContext, WatchFormat format) {
        return WebSockets.isAskedFor(requestContext.request())
                ? WebSocketTransport.open(requestContext, format)
                : Future.succeededFuture(
                        ChunkedTransport.open(requestContext.request().response(), format));
    }

    private void subscribe(WatchStream stream, ApiRequest request, ListParameters parameters, Selection selection) {
        Conversion conversion = request.resource().conversion();
        start(request, parameters)
                .whenCompleteAsync(
                        (from, failure) -> {
                            if (failure != null) {
                                stream.fail(failure);
                            } else {
                                stream.subscribe(
                                        dependencies.feed(),
                                        selection.place(),
                                        from,
                                        queue -> conversion.isSlow()
                                                ? new ConvertedChanges(
                                                        conversion,
                                                        selection.rest(),
                                                        queue,
                                                        new ConvertedChanges.End(stream::fail, stream::cut),
                                                        settings.queueEvents(),
                                                        dependencies.workers())
                                                : queue);
                            }
                        },
                        dependencies.workers());
    }

    private long timeoutSeconds(@Nullable Long asked) {
        // Random, so that the watches of many clients do not all reconnect at the same moment.
        return asked != null && asked > 0
                ? asked
                : settings.minSeconds() + ThreadLocalRandom.current().nextInt(settings.minSeconds() + 1);
    }

    /** The revision to subscribe from; 0 starts with the existing objects. */
    private CompletionStage<Long> start(ApiRequest request, ListParameters parameters) {
        ChangeFeed feed = dependencies.feed();
        long asked = parameters.resourceVersion();
        boolean initial = request.query().has("sendInitialEvents") ? parameters.sendInitialEvents() : asked == 0;
        CompletionStage<?> fresh;
        if (asked > 0) {
            fresh = ResourceVersionWait.reach(feed, asked);
        } else if (parameters.resourceVersionSent()) {
            fresh = CompletableFuture.completedFuture(null);
        } else {
            fresh = feed.catchUp();
        }
        return fresh.thenApply(reached -> {
            if (initial) {
                IncompleteLists.check(request, feed);
                return 0L;
            }
            if (asked > 0 && !dependencies.oldRevisions().mayContinue(request, asked)) {
                throw ApiException.expired("too old resource version: " + asked + " (" + feed.head() + ')');
            }
            return asked > 0 ? asked : feed.head();
        });
    }
}
