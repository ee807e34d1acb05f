package dev.troupe.multijvm.extremes;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ApiPaths;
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

    /**
     * A write under a quota, and the allocation of an address, get 504 after five seconds. That happens when all nodes and their
     * starting pods share two cores. A request whose object is at fault gets it each time, or only at its own deadline.
     */
    private static final Duration EARLY_TIMEOUT = Duration.ofSeconds(20);

    private static final int MAX_REPEATS = 2;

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
            answer = sendAgainAfterEarlyTimeout(user, method, path, body);
            if (answer.code() == 403 && answer.body().contains(" cannot ")) {
                answer = sendAgainAfterEarlyTimeout(administrator, method, path, body);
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

    private Api.Answer sendAgainAfterEarlyTimeout(Api api, String method, String path, Body body) {
        for (int repeats = 0; ; repeats++) {
            long began = System.nanoTime();
            Api.Answer answer = sendWhenAdmitted(api, method, path, body);
            Duration took = Duration.ofNanos(System.nanoTime() - began);
            if (answer.code() != 504 || took.compareTo(EARLY_TIMEOUT) > 0 || repeats == MAX_REPEATS) {
                return repeats > 0 && answer.code() == 409 ? createdBefore(api, path, answer) : answer;
            }
            System.out.printf("REPEATED %s: %s got 504 after %d ms%n", origin, method, took.toMillis());
        }
    }

    /** A create that timed out may have been stored. */
    private static Api.Answer createdBefore(Api api, String path, Api.Answer conflict) {
        JsonNode status = Bodies.read(conflict.body());
        String collection = path.replaceFirst("\\?.*", "");
        return status.path("reason").asText().equals("AlreadyExists")
                ? api.get(collection
                        + '/'
                        + ApiPaths.encode(status.at("/details/name").asText()))
                : conflict;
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
