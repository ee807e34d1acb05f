package dev.troupe.multijvm.extremes;

import static org.awaitility.Awaitility.await;

import dev.troupe.multijvm.Api;
import dev.troupe.multijvm.SeveralNodes;
import dev.troupe.multijvm.extremes.Bodies.Body;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Sends the requests of one object to one control node, and reports each response that is neither a success nor a clear refusal.
 *
 * @param origin says how to repeat these requests
 */
record Sender(Api user, Api administrator, Findings findings, String origin) {
    private static final Body NO_BODY = new Body("application/json", new byte[0]);

    static boolean isSuccess(Api.Answer answer) {
        return answer.code() / 100 == 2;
    }

    Api.Answer get(String path) {
        return send("GET", path, NO_BODY);
    }

    /** The administrator sends only what the role {@code admin} of a namespace does not allow. */
    Api.Answer send(String method, String path, Body body) {
        Api.Answer answer;
        try {
            answer = sendWhenAdmitted(user, method, path, body);
            if (answer.code() == 403 && answer.body().contains(" cannot ")) {
                answer = sendWhenAdmitted(administrator, method, path, body);
            }
        } catch (IllegalStateException unanswered) {
            throw new AssertionError(
                    describe(method, path, body) + " got no answer: " + unanswered.getCause(), unanswered);
        }
        if (!isSuccess(answer) && !isClearRefusal(answer)) {
            findings.add(origin + ": " + describe(method, path, body) + " got " + answer.code() + " " + answer.body());
        }
        return answer;
    }

    /** Keeps the request's body in a file. */
    private static String describe(String method, String path, Body body) {
        try {
            Path directory = Files.createDirectories(Path.of(System.getProperty("troupe.test.logs", "target")));
            Path file = Files.write(Files.createTempFile(directory, "request-", ".body"), body.bytes());
            return "%s %s with the %s in %s".formatted(method, path, body.contentType(), file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Api.Answer sendWhenAdmitted(Api api, String method, String path, Body body) {
        Supplier<Api.Answer> request = () -> api.send(method, path, body.contentType(), body.bytes());
        Api.Answer first = request.get();
        if (!isThrottled(first)) {
            return first;
        }
        return await().atMost(SeveralNodes.TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .until(request::get, answer -> !isThrottled(answer));
    }

    /** A disruption budget refuses an eviction with the same code. */
    private static boolean isThrottled(Api.Answer answer) {
        return answer.code() == 429 && !answer.body().contains("disruption budget");
    }

    private static boolean isClearRefusal(Api.Answer answer) {
        return answer.code() / 100 == 4
                && answer.body().startsWith("{")
                && !Bodies.read(answer.body()).path("message").asText().isEmpty();
    }
}
