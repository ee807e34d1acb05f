package dev.troupe.history.query;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.authorization.Authorizer;
import dev.troupe.httpserver.Query;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.protocol.history.PointInTime;
import dev.troupe.protocol.history.moment.Moment;
import dev.troupe.protocol.object.UserInfo;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * What the routes below {@code /troupe/} share.
 *
 * @param workers run operations that wait for the database and for clients
 */
public record HistoryParts(
        ClusterHistory history,
        Authorizer authorizer,
        ChangeFeed feed,
        Kinds kinds,
        InstantSource clock,
        Executor workers) {

    /** The part of the history that a caller may see, for one request. */
    public VisiblePast visibleTo(UserInfo caller) {
        return new VisiblePast(caller, authorizer, feed, history);
    }

    /**
     * Adds to the first line of an answer where changes between two revisions are missing, and returns the line.
     *
     * @param resources those that the answer is about; empty for all
     */
    public ObjectNode withMissing(ObjectNode head, long from, long to, Collection<String> resources) {
        history.space()
                .missing(from, to, resource -> resources.isEmpty() || resources.contains(resource))
                .forEach(note -> head.withArray("missing").add(note));
        return head;
    }

    /** Adds to the refusal of an object that was not found that its versions may have been dropped. */
    public ApiException withMissing(ApiException notFound, ResourceKey key, long revision) {
        List<String> notes = history.space().missing(0, revision, key.resource()::equals);
        return notes.isEmpty()
                ? notFound
                : new ApiException(
                        notFound.code(),
                        "NotFound",
                        notFound.getMessage() + "; " + notes.getFirst(),
                        "",
                        key.resource(),
                        key.name(),
                        List.of(),
                        0);
    }

    /** Writes a response of JSON lines on a worker. */
    public void lines(RequestContext requestContext, LineResponse.Writer writer) {
        stream(requestContext, LineResponse.TYPE, writer);
    }

    public void stream(RequestContext requestContext, String contentType, LineResponse.Writer writer) {
        workers.execute(() -> {
            StreamingResponse answer = new StreamingResponse(requestContext, contentType);
            try {
                writer.write(answer);
                answer.close();
            } catch (IOException | RuntimeException e) {
                answer.fail(e);
            }
        });
    }

    /**
     * Reads a point in time from a parameter. With the parameter {@code zone}, it may have all forms of a {@link Moment}.
     *
     * @throws ApiException 400 if it is none
     */
    public PointInTime moment(Query query, String name) {
        try {
            Instant now = clock.instant();
            return query.has("zone")
                    ? Moment.parse(query.text(name), now, ZoneId.of(query.text("zone")))
                            .at(now)
                    : PointInTime.parse(query.text(name), now);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw ApiException.badRequest(name + ": " + Failures.text(e));
        }
    }
}
