package dev.troupe.httpserver;

import dev.troupe.api.ApiException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Reads a request's body up to a limit. */
public final class RequestBody {
    private static final byte[] NONE = {};
    private static final ApiException LATE = ApiException.timeout("the request's body did not arrive in time", 1);

    private RequestBody() {}

    /** As {@link #read(HttpServerRequest, int, Turn)}, for a small body. */
    public static CompletionStage<byte[]> read(HttpServerRequest request, int limitBytes) {
        return read(request, limitBytes, Turn.FREE);
    }

    /**
     * Completes with the body on the event loop; call this before the first iteration of the loop ends. Fails with 413
     * beyond {@code limitBytes}, and with 504 if the body does not arrive in time.
     *
     * @param turn the resources of the request
     * @throws ApiException 429 if there is not enough memory at the moment
     */
    public static CompletionStage<byte[]> read(HttpServerRequest request, int limitBytes, Turn turn) {
        CompletableFuture<byte[]> result = new CompletableFuture<>();
        long declared = declaredLength(request);
        if (declared > limitBytes) {
            result.completeExceptionally(tooLarge(limitBytes));
            return result;
        }
        Runnable late = () -> result.completeExceptionally(LATE);
        turn.receive(Math.max(0, declared), late);
        Buffer received = Buffer.buffer();
        request.handler(chunk -> {
            if (result.isDone()) {
                return;
            }
            int length = received.length() + chunk.length();
            if (length > limitBytes) {
                result.completeExceptionally(tooLarge(limitBytes));
                return;
            }
            if (declared < 0 && length > Turn.SMALL_BYTES && received.length() <= Turn.SMALL_BYTES) {
                try {
                    turn.receive(limitBytes, late);
                } catch (ApiException busy) {
                    result.completeExceptionally(busy);
                    return;
                }
            }
            received.appendBuffer(chunk);
        });
        request.exceptionHandler(failure ->
                result.completeExceptionally(ApiException.badRequest("cannot read the body of the request")));
        request.endHandler(end -> {
            turn.received();
            result.complete(received.length() == 0 ? NONE : received.getBytes());
        });
        return result;
    }

    private static ApiException tooLarge(int limitBytes) {
        return ApiException.tooLarge("Request entity too large: limit is " + limitBytes);
    }

    /** The length in the header; negative if absent. */
    private static long declaredLength(HttpServerRequest request) {
        String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
        try {
            return length == null ? -1 : Long.parseLong(length);
        } catch (NumberFormatException e) {
            throw ApiException.badRequest("invalid Content-Length");
        }
    }
}
