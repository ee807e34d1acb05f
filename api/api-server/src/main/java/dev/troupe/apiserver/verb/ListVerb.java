package dev.troupe.apiserver.verb;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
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
        // What a webhook converts is selected afterwards, so nobody knows how many objects make a page.
        boolean all = parameters.limit() <= 0
                || parameters.limit() >= Integer.MAX_VALUE
                || (selection.selective() && request.resource().conversion().isSlow());
        List<String> warnings = IncompleteLists.check(request, dependencies.feed());
        return listing(request, parameters, selection, !all)
                .thenApplyAsync(
                        listing -> Answer.json(200, serializer.list(page(listing, parameters, selection)))
                                .withWarnings(warnings),
                        dependencies.workers());
    }

    /**
     * The result of a list.
     *
     * @param since when the client first received this revision, in seconds of Unix time
     * @param objects all that remain, or more than the limit
     * @param count the number of all that remain, or {@link ContinueToken#UNCOUNTED}
     */
    record Found(long revision, long since, List<StoredObject> objects, long count) {
        static Found all(long revision, long since, List<StoredObject> objects) {
            return new Found(revision, since, objects, objects.size());
        }
    }

    /** Completes on a worker thread with the requested objects, including all that remain after the continue token. */
    CompletionStage<Found> listing(ApiRequest request, ListParameters parameters, Selection selection) {
        return listing(request, parameters, selection, false);
    }

    /** @param onePage whether the objects of later pages may be left out */
    private CompletionStage<Found> listing(
            ApiRequest request, ListParameters parameters, Selection selection, boolean onePage) {
        if (!parameters.continueToken().isEmpty()) {
            ContinueToken token = ContinueToken.decode(parameters.continueToken());
            if (token.expired(dependencies.clock().instant())
                    || (token.revision() != ContinueToken.LATEST
                            && !dependencies.oldRevisions().mayContinue(request, token.revision()))) {
                throw ApiException.expired(TOKEN_EXPIRED, token.inLatest().encode());
            }
            return token.revision() == ContinueToken.LATEST
                    ? current(dependencies.feed().catchUp(), selection, token)
                    : snapshot(parameters, selection, token.revision(), token, onePage);
        }
        if (parameters.exact()) {
            if (!dependencies.oldRevisions().mayList(request, parameters.resourceVersion())) {
                throw ApiException.expired(REVISION_EXPIRED);
            }
            return ResourceVersionWait.reach(dependencies.feed(), parameters.resourceVersion())
                    .thenCompose(reached -> snapshot(parameters, selection, parameters.resourceVersion(), null, false));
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
                    return Found.all(
                            listing.revision(),
                            now(),
                            token == null
                                    ? selection.rest().apply(listing.objects())
                                    : after(token, listing.objects(), selection));
                },
                dependencies.workers());
    }

    private CompletionStage<Found> snapshot(
            ListParameters parameters,
            Selection selection,
            long revision,
            @Nullable ContinueToken token,
            boolean onePage) {
        if (revision > dependencies.feed().head()) {
            return CompletableFuture.failedFuture(
                    ApiException.badRequest("continue key is not valid: it is from the future"));
        }
        CompletionStage<Found> found;
        // The first page has counted the objects, so the others need not read them all.
        if (onePage && token != null && (selection.selective() || token.remaining() > 0)) {
            ResourceKey after = new ResourceKey(selection.place().resource(), token.namespace(), token.name());
            found = snapshots
                    .after(selection, revision, after, (int) parameters.limit() + 1)
                    .thenApply(objects -> new Found(revision, token.since(), objects, token.remaining()));
        } else {
            found = snapshots
                    .at(selection.everything(), revision)
                    .thenApplyAsync(
                            objects -> Found.all(revision, since(token), after(token, objects, selection)),
                            dependencies.workers());
        }
        return found.exceptionallyCompose(
                failure -> Failures.cause(failure) instanceof ApiException refusal && refusal.code() == GONE
                        ? CompletableFuture.supplyAsync(
                                () -> past(parameters, selection, revision, token), dependencies.workers())
                        : CompletableFuture.failedFuture(failure));
    }

    /** The journal's history is longer than the feed's. */
    private Found past(ListParameters parameters, Selection selection, long revision, @Nullable ContinueToken token) {
        long readLimit = parameters.limit() == 0 ? 0 : parameters.limit() + 1;
        try {
            List<StoredObject> objects = PastObjects.read(
                    dependencies.history(),
                    selection.place(),
                    revision,
                    readLimit,
                    key -> token == null || token.precedes(key));
            return new Found(
                    revision, since(token), objects, token == null ? ContinueToken.UNCOUNTED : token.remaining());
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
        boolean known = listing.count() > limit && !selection.selective();
        long remaining = known ? listing.count() - limit : ContinueToken.UNCOUNTED;
        String token = new ContinueToken(
                        listing.revision(),
                        listing.since(),
                        last.key().namespace(),
                        last.key().name(),
                        remaining)
                .encode();

        return new Page(listing.revision(), objects, token, known ? remaining : null);
    }
}
