package dev.troupe.node.server;

import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.httpproxy.TcpKeepAlive;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.node.port.PeerLink;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Carries the questions about shared images between the endpoints of nodes, in both directions. */
public final class ImageTraffic implements PeerLink {
    private static final int OK = 200;

    /** Limits the memory for answers. Further questions wait in order. */
    private static final int MAX_ANSWERS = 32;

    private final Vertx vertx;
    private final NodeCalls calls;
    private final Semaphore turns = new Semaphore(MAX_ANSWERS, true);
    private volatile @Nullable Answers answers;

    ImageTraffic(Vertx vertx, NodeCalls calls) {
        this.vertx = vertx;
        this.calls = calls;
    }

    /** Sets what answers the requests of other nodes. Until this is called, they get nothing. */
    public void answerWith(Answers given) {
        answers = given;
    }

    /** @param node the caller, by its certificate */
    void handle(String node, RequestContext requestContext) {
        Answers known = answers;
        if (known == null) {
            throw ApiException.unavailable("this node still starts, or does not share its images", 1);
        }
        NodeCalls.body(requestContext.request(), MAX_QUESTION_BYTES)
                .onSuccess(body -> Thread.startVirtualThread(() -> answer(known, node, body, requestContext)))
                .onFailure(requestContext::fail);
    }

    private void answer(Answers known, String node, Buffer question, RequestContext requestContext) {
        HttpServerRequest request = requestContext.request();
        turns.acquireUninterruptibly();
        try {
            Buffer answer = Buffer.buffer(known.answer(node, question.getBytes()));
            CompletableFuture<Void> sent = new CompletableFuture<>();
            requestContext
                    .context()
                    .runOnContext(_ -> request.response().end(answer).onComplete(_ -> sent.complete(null)));
            sent.get(NodeCalls.SILENCE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException notRead) {
            requestContext.context().runOnContext(_ -> TcpKeepAlive.cut(request.connection()));
        } catch (IOException | InterruptedException | ExecutionException | RuntimeException e) {
            requestContext.fail(e);
        } finally {
            turns.release();
        }
    }

    @Override
    public CompletableFuture<byte[]> ask(String node, byte[] question) {
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        // On the event loop, no part of the response arrives before its handler is set.
        vertx.runOnContext(_ -> calls.open(node, PATH)
                .compose(request -> {
                    Context context = vertx.getOrCreateContext();
                    answer.whenComplete((_, failure) -> {
                        if (failure != null) {
                            context.runOnContext(_ -> request.reset());
                        }
                    });
                    return request.send(Buffer.buffer(question)).compose(ImageTraffic::read);
                })
                .onComplete(answer::complete, answer::completeExceptionally));
        return answer;
    }

    private static Future<byte[]> read(HttpClientResponse response) {
        String length = String.valueOf(response.getHeader(HttpHeaders.CONTENT_LENGTH));
        if (!length.matches("\\d{1,9}") || Integer.parseInt(length) > MAX_ANSWER_BYTES) {
            return Future.failedFuture(new IOException("its answer states the length " + length));
        }
        return response.body().map(bytes -> {
            if (response.statusCode() != OK) {
                throw ApiException.fromStatus(Json.read(bytes.getBytes()));
            }
            return bytes.getBytes();
        });
    }
}
