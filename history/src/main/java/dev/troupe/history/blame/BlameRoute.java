package dev.troupe.history.blame;

import static dev.troupe.history.query.LineResponse.line;

import dev.troupe.api.ApiException;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.format.ObjectFormats;
import dev.troupe.history.query.GitOpsPast;
import dev.troupe.history.query.HistoryParts;
import dev.troupe.history.query.HistoryRoute;
import dev.troupe.history.query.ResourceArgument;
import dev.troupe.history.query.VisiblePast;
import dev.troupe.httpserver.Query;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.protocol.history.JournalRange;
import dev.troupe.protocol.object.UserInfo;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Says who set each field of an object: a line about the object, and then one for each line of its YAML. */
public final class BlameRoute implements HistoryRoute {
    private static final int NOT_FOUND = 404;

    /** A response keeps its object's lines in memory until a slow client has read them. */
    private static final int MAX_AT_ONCE = 4;

    private static final int WAIT_SECONDS = 15;

    private final HistoryParts parts;
    private final Semaphore places = new Semaphore(MAX_AT_ONCE);

    public BlameRoute(HistoryParts parts) {
        this.parts = parts;
    }

    @Override
    public void serve(RequestInfo info, RequestContext requestContext, UserInfo caller) {
        parts.lines(requestContext, out -> {
            takePlace();
            try {
                answer(requestContext.query(), caller, out);
            } finally {
                places.release();
            }
        });
    }

    private void takePlace() throws InterruptedIOException {
        try {
            if (!places.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw ApiException.tooManyRequests("only " + MAX_AT_ONCE + " clients can blame at the same time", 1);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the server stops");
        }
    }

    private void answer(Query query, UserInfo caller, OutputStream out) {
        String namespace = query.has("namespace") ? query.text("namespace") : "default";
        List<ResourceKey> keys = ResourceArgument.parse(query.text("object"), namespace, parts.kinds());
        VisiblePast visible = parts.visibleTo(caller);
        keys.forEach(visible::naming);
        List<ResourceKey> allowed = keys.stream()
                .filter(key -> visible.shows(key, parts.feed().head()))
                .toList();
        ResourceKey named = keys.getFirst();
        if (allowed.isEmpty()) {
            throw ApiException.forbidden(named, "User \"" + caller.user() + "\" cannot get its history" + in(named));
        }
        JournalRange extent = parts.history().extent();
        long revision = query.has("at") ? parts.history().revisionAt(parts.moment(query, "at")) : extent.head();
        Blame blame = allowed.stream()
                .map(key -> search(key, revision, visible))
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow(() -> parts.withMissing(
                        notFound(named, query.has("at") ? " up to revision " + revision : ""), named, revision));
        GitOpsPast gitOps = new GitOpsPast(parts, caller);
        String managed = gitOps.describe(blame.newest().object(), query.has("at") ? revision : Long.MAX_VALUE);
        List<String> missing = parts.history().space().missing(0, revision, named.resource()::equals);
        line(out, blame.head(revision, extent.compacted(), managed, missing));
        blame.lines(each -> {
            boolean mayHaveSource = !managed.isEmpty() && !each.orEarlier();
            line(out, mayHaveSource ? each.withSource(gitOps.source(each.revision())) : each);
        });
    }

    private Optional<Blame> search(ResourceKey key, long revision, VisiblePast visible) {
        KindDefinition kind = parts.kinds().find(key.resource());
        AtomicReference<@Nullable Blame> found = new AtomicReference<>();
        parts.history().storiesBackwards(List.of(key), revision, entry -> {
            if (!visible.shows(entry)) {
                return false;
            }
            Blame blame = found.get();
            if (blame == null) {
                found.set(new Blame(
                        entry, kind == null ? null : ObjectFormats.of(kind).schema()));
                return true;
            }
            return blame.take(entry);
        });
        return Optional.ofNullable(found.get());
    }

    private static ApiException notFound(ResourceKey key, String when) {
        String message = "there is no history of " + key.resource() + " \"" + key.name() + '"' + in(key) + when;
        return new ApiException(NOT_FOUND, "NotFound", message, "", key.resource(), key.name(), List.of(), 0);
    }

    private static String in(ResourceKey key) {
        return key.namespace().isEmpty() ? "" : " in the namespace \"" + key.namespace() + '"';
    }
}
