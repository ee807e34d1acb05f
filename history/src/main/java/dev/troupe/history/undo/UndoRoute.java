package dev.troupe.history.undo;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.apiserver.Loopback;
import dev.troupe.history.query.HistoryLimits;
import dev.troupe.history.query.HistoryParts;
import dev.troupe.history.query.HistoryRoute;
import dev.troupe.history.query.LineResponse;
import dev.troupe.httpserver.RequestBody;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.pki.client.RestRequest;
import dev.troupe.protocol.history.UndoAnswer;
import dev.troupe.protocol.object.UserInfo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code POST /troupe/undo}: plans an undo, and writes it with the permissions of the caller. The module's README describes the
 * request and the answer.
 *
 * <p>Nothing is kept between requests, so any control node can take the confirmation. It plans again, and writes only if the
 * plan is the one that the user has seen.
 */
public final class UndoRoute implements HistoryRoute {
    private static final Logger LOG = LoggerFactory.getLogger(UndoRoute.class);
    private static final int MAX_BODY_BYTES = 1 << 20;
    private static final int UNDOS_A_USER = 8;
    private static final int UNDOS = 32;
    private static final int PARTS_OF_HEAP = 4;

    private final HistoryParts parts;
    private final Loopback loopback;
    private final HistoryLimits limits;

    public UndoRoute(HistoryParts parts, Loopback loopback) {
        this.parts = parts;
        this.loopback = loopback;
        long bytes = Runtime.getRuntime().maxMemory() / PARTS_OF_HEAP;
        this.limits = new HistoryLimits(
                UNDOS_A_USER, UNDOS, bytes, bytes, "choose a later moment, one namespace or one object");
    }

    @Override
    public void serve(RequestInfo info, RequestContext requestContext, UserInfo caller) {
        // Another website can post other types through kubectl proxy, without asking for consent.
        if (!String.valueOf(requestContext.request().getHeader("Content-Type")).startsWith(RestRequest.JSON)) {
            throw ApiException.unsupportedMediaType("the options of an undo must be sent as " + RestRequest.JSON);
        }
        boolean follows = requestContext.query().flag("follow");
        RequestBody.read(requestContext.request(), MAX_BODY_BYTES, requestContext.turn())
                .whenComplete((body, failure) -> {
                    if (failure != null) {
                        requestContext.fail(failure);
                    } else {
                        parts.stream(
                                requestContext,
                                follows ? LineResponse.TYPE : RestRequest.JSON,
                                out -> answer(options(body), requestContext, caller, new UndoProgress(out, follows)));
                    }
                });
    }

    private static JsonNode options(byte[] body) {
        try {
            return Json.read(body);
        } catch (UncheckedIOException e) {
            throw ApiException.badRequest("the options of the undo are not JSON: " + Failures.text(e));
        }
    }

    private void answer(JsonNode options, RequestContext origin, UserInfo caller, UndoProgress progress) {
        UndoRequest request = UndoRequest.of(options, parts.clock().instant());
        HistoryLimits.Share share = limits.enter(caller.user());
        try (Loopback.Session own = loopback.open(origin)) {
            UndoApi.Guard guard = () -> {
                progress.requireClient();
                own.authenticate();
            };
            UndoSession session = new UndoSession(
                    new UndoApi(own.client(), parts.kinds(), guard, share::take),
                    request,
                    parts,
                    caller,
                    line -> progress.send("progress", line));
            UndoAnswer planned = session.answer();
            String digest = digest(planned);
            if (options.path("yes").asBoolean() || digest.equals(Json.text(options, "confirmed"))) {
                progress.beginWriting(planned);
                progress.end(write(session, caller, progress));
            } else {
                progress.end(planned.toConfirm(digest));
            }
        } catch (IOException | IllegalStateException e) {
            progress.fail(ApiException.unavailable(Failures.text(e), 0));
        } catch (IllegalArgumentException e) {
            progress.fail(ApiException.badRequest(Failures.text(e)));
        } catch (RuntimeException e) {
            progress.fail(origin.refusal(e));
        } finally {
            share.close();
        }
    }

    private static UndoAnswer write(UndoSession session, UserInfo caller, UndoProgress progress) {
        try {
            session.write(result -> progress.send("result", result));
            return session.answer().carriedOut(null);
        } catch (IOException | RuntimeException e) {
            LOG.warn("an undo by {} was interrupted; {} finishes it", caller.user(), session.repeatCommand(), e);
            return session.answer().carriedOut(Failures.text(e));
        }
    }

    private static String digest(UndoAnswer planned) {
        byte[] shown = Json.write(
                Json.array().add(planned.after()).addPOJO(planned.steps()).addPOJO(planned.notes()));
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(shown));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
