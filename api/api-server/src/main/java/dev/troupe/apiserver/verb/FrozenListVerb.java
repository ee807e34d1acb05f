package dev.troupe.apiserver.verb;

import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.apiserver.render.ResponseSerializer;
import dev.troupe.apiserver.request.ListParameters;
import dev.troupe.apiserver.request.Selection;
import dev.troupe.httpserver.Answer;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** Lists a collection of a feed that stays at one revision. It reads only the objects of the page, and its tokens never expire. */
public final class FrozenListVerb implements AnsweringVerb {
    private final VerbDependencies dependencies;
    private final Source source;

    /** The objects of that feed. */
    @FunctionalInterface
    public interface Source {
        /**
         * The first objects in key order. Blocks.
         *
         * @param limit the maximum number of objects, or 0 for all
         */
        List<StoredObject> read(FeedFilter filter, Predicate<ResourceKey> wanted, long limit);
    }

    public FrozenListVerb(VerbDependencies dependencies, Source source) {
        this.dependencies = dependencies;
        this.source = source;
    }

    @Override
    public CompletionStage<Answer> answer(ApiRequest request) {
        ResponseSerializer serializer = dependencies
                .renderers()
                .choose(request.resource(), request.headers().accept(), request.query());
        ListParameters parameters =
                ListParameters.read(request.query(), false, request.resource().kind());
        Selection selection = Selection.of(request.info(), request.resource(), request.query());
        long revision = dependencies.feed().head();
        Predicate<ResourceKey> wanted = wanted(parameters, revision);
        // What a webhook converts is selected afterwards, so nobody knows how many objects make a page.
        boolean all = parameters.limit() == 0
                || parameters.limit() == Long.MAX_VALUE
                || (selection.selective() && request.resource().conversion().isSlow());
        return ResourceVersionWait.reach(dependencies.feed(), parameters.resourceVersion())
                .thenApplyAsync(
                        _ -> {
                            List<StoredObject> objects =
                                    source.read(selection.place(), wanted, all ? 0 : parameters.limit() + 1);
                            List<StoredObject> selected = selection.rest().apply(objects);
                            ListVerb.Found found = new ListVerb.Found(
                                    revision, 0, selected, all ? selected.size() : ContinueToken.UNCOUNTED);
                            return Answer.json(200, serializer.list(ListVerb.page(found, parameters, selection)));
                        },
                        dependencies.workers());
    }

    private static Predicate<ResourceKey> wanted(ListParameters parameters, long revision) {
        if (parameters.exact() && parameters.resourceVersion() < revision) {
            throw ApiException.expired("this path shows only revision " + revision);
        }
        if (parameters.continueToken().isEmpty()) {
            return _ -> true;
        }
        ContinueToken token = ContinueToken.decode(parameters.continueToken());
        if (token.revision() != revision) {
            throw ApiException.badRequest("continue key is not valid: it is not from revision " + revision);
        }
        return token::precedes;
    }
}
