package dev.troupe.multijvm.extremes;

import static org.awaitility.Awaitility.await;

import dev.troupe.multijvm.Api;
import dev.troupe.multijvm.SeveralNodes;
import dev.troupe.multijvm.extremes.Bodies.Body;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Sends the requests of one object to one control node, and reports each response that is neither a success nor a clear refusal.
 *
 * @param origin says how to repeat these requests
 */
record Sender(Api user, Api administrator, Findings findings, String origin) {
    private static final Api.Answer NO_ANSWER = new Api.Answer(0, "", 0);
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
            findings.addRequest(origin, method + ' ' + path, body, "no answer: " + unanswered.getCause());
            return NO_ANSWER;
        }
        if (!isSuccess(answer) && !isClearRefusal(answer)) {
            findings.addRequest(origin, method + ' ' + path, body, answer.code() + " " + answer.body());
        }
        return answer;
    }

    private static Api.Answer sendWhenAdmitted(Api api, String method, String path, Body body) {
        AtomicReference<Api.Answer> last =
                new AtomicReference<>(api.send(method, path, body.contentType(), body.bytes()));
        if (isThrottled(last.get())) {
            await().atMost(SeveralNodes.TIMEOUT)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> {
                        last.set(api.send(method, path, body.contentType(), body.bytes()));
                        return !isThrottled(last.get());
                    });
        }
        return last.get();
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
