package dev.troupe.apiserver.verb;

import dev.troupe.api.ApiException;
import dev.troupe.apiserver.render.Page;
import dev.troupe.apiserver.render.ResponseSerializer;
import dev.troupe.apiserver.request.ListParameters;
import dev.troupe.apiserver.request.Selection;
import dev.troupe.httpserver.Answer;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Lists a collection, completely or in pages. */
public final class ListVerb implements AnsweringVerb {
    private static final String TOKEN_EXPIRED =
            "The provided continue parameter is too old to display a consistent list result. You can start a new list"
                    + " without the continue parameter, or use the continue token in this response to retrieve the"
                    + " remainder of the results. Continuing with the provided token results in an inconsistent list -"
                    + " objects that were created, modified, or deleted between the time the first chunk was returned"
                    + " and now may show up in the list.";
    private static final String REVISION_EXPIRED = "The resourceVersion for the provided list is too old.";

    private static final int GONE = 410;

    private final VerbDependencies dependencies;
    private final Snapshots snapshots;

    public ListVerb(VerbDependencies dependencies) {
        this.dependencies = dependencies;
        this.snapshots = new Snapshots(dependencies.feed(), dependencies.workers());
    }

    @Override
    public CompletionStage<Answer> answer(ApiRequest request) {
        ResponseSerializer serializer = dependencies
                .renderers()
                .choose(request.resource(), request.headers().accept(), request.query());
        ListParameters parameters =
                ListParameters.read(request.query(), false, request.resource().kind());
        Selection selection = Selection.of(request.info(), request.resource(), request.query());
        return listing(request, parameters, selection)
                .thenApplyAsync(
                        listing -> Answer.json(200, serializer.list(page(listing, parameters, selection))),
                        dependencies.workers());
    }

    /**
     * The result of a list.
     *
     * @param since when the client first received this revision, in seconds of Unix time
     * @param counted whether all remaining objects are included; if not, there is one more object than the limit
     */
    record Found(long revision, long since, List<StoredObject> objects, boolean counted) {}

    /** Completes on a worker thread with the requested objects, including all that remain after the continue token. */
    CompletionStage<Found> listing(ApiRequest request, ListParameters parameters, Selection selection) {
        if (!parameters.continueToken().isEmpty()) {
            ContinueToken token = ContinueToken.decode(parameters.continueToken());
            if (token.expired(dependencies.clock().instant())
                    || (token.revision() != ContinueToken.LATEST
                            && !dependencies.oldRevisions().mayContinue(request, token.revision()))) {
                throw ApiException.expired(TOKEN_EXPIRED, token.inLatest().encode());
            }
            return token.revision() == ContinueToken.LATEST
                    ? current(dependencies.feed().catchUp(), selection, token)
                    : snapshot(parameters, selection, token.revision(), token);
        }
        if (parameters.exact()) {
            if (!dependencies.oldRevisions().mayList(request, parameters.resourceVersion())) {
                throw ApiException.expired(REVISION_EXPIRED);
            }
            return ResourceVersionWait.reach(dependencies.feed(), parameters.resourceVersion())
                    .thenCompose(reached -> snapshot(parameters, selection, parameters.resourceVersion(), null));
        }
        return current(
                parameters.resourceVersionSent()
                        ? ResourceVersionWait.reach(dependencies.feed(), parameters.resourceVersion())
                        : dependencies.feed().catchUp(),
                selection,
                null);
    }

    private CompletionStage<Found> current(
            CompletionStage<?> fresh, Selection selection, @Nullable ContinueToken token) {
        return fresh.thenApplyAsync(
                reached -> {
                    ChangeFeed.Listing listing = dependencies.feed().list(selection.place());
                    return new Found(
                            listing.revision(),
                            now(),
                            token == null
                                    ? selection.rest().apply(listing.objects())
                                    : after(token, listing.objects(), selection),
                            true);
                },
                dependencies.workers());
    }

    private CompletionStage<Found> snapshot(
            ListParameters parameters, Selection selection, long revision, @Nullable ContinueToken token) {
        if (revision > dependencies.feed().head()) {
            return CompletableFuture.failedFuture(
                    ApiException.badRequest("continue key is not valid: it is from the future"));
        }
        try {
            return snapshots
                    .at(selection.everything(), revision)
                    .thenApplyAsync(
                            objects -> new Found(revision, since(token), after(token, objects, selection), true),
                            dependencies.workers());
        } catch (ApiException e) {
            return e.code() == GONE
                    ? CompletableFuture.supplyAsync(
                            () -> past(parameters, selection, revision, token), dependencies.workers())
                    : CompletableFuture.failedFuture(e);
        }
    }

    /** The journal's history is longer than the feed's. */
    private Found past(ListParameters parameters, Selection selection, long revision, @Nullable ContinueToken token) {
        long most = parameters.limit() == 0 ? 0 : parameters.limit() + 1;
        try {
            List<StoredObject> objects = PastObjects.read(
                    dependencies.history(),
                    selection.place(),
                    revision,
                    most,
                    key -> token == null || token.precedes(key));
            return new Found(revision, since(token), objects, false);
        } catch (ApiException e) {
            if (e.code() != GONE) {
                throw e;
            }
            throw token == null
                    ? ApiException.expired(REVISION_EXPIRED)
                    : ApiException.expired(TOKEN_EXPIRED, token.inLatest().encode());
        }
    }

    private long since(@Nullable ContinueToken token) {
        return token == null ? now() : token.since();
    }

    private long now() {
        return dependencies.clock().instant().getEpochSecond();
    }

    private static List<StoredObject> after(
            @Nullable ContinueToken token, List<StoredObject> objects, Selection selection) {
        List<StoredObject> matching = new ArrayList<>();
        for (StoredObject object : objects) {
            if (selection.place().test(object) && (token == null || token.precedes(object.key()))) {
                matching.add(object);
            }
        }
        return selection.rest().apply(matching);
    }

    static Page page(Found listing, ListParameters parameters, Selection selection) {
        int size = listing.objects().size();
        if (parameters.limit() == 0 || size <= parameters.limit()) {
            return new Page(listing.revision(), listing.objects(), "", null);
        }
        int limit = (int) parameters.limit();
        List<StoredObject> objects = listing.objects().subList(0, limit);
        StoredObject last = objects.getLast();
        String token = new ContinueToken(
                        listing.revision(),
                        listing.since(),
                        last.key().namespace(),
                        last.key().name())
                .encode();
        boolean known = listing.counted() && !selection.selective();
        return new Page(listing.revision(), objects, token, known ? (long) size - limit : null);
    }
}
