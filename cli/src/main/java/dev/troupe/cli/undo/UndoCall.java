package dev.troupe.cli.undo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.cli.client.Credentials;
import dev.troupe.cli.history.Moment;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An undo that the web page asks {@code troupe ui} for. A call has the options of {@code troupe undo} as texts: {@code
 * object}, {@code namespace}, {@code user}, {@code to}, {@code since} and {@code until}. The answer is the document of
 * {@code -o json}.
 *
 * <p>Nothing is kept between calls. To confirm, the page repeats its call with the plan that it has shown as {@code
 * confirmed}. The undo is planned again, and written only if the plan is still the same.
 */
public final class UndoCall {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private UndoCall() {}

    /**
     * Blocks until the plan is made or written. The answer has {@code written}, and {@code interrupted} with the reason if the
     * cluster has stopped answering half way.
     *
     * @throws IllegalArgumentException if the options select nothing, or contradict each other
     * @throws IOException if no plan can be made; nothing was changed
     */
    public static ObjectNode answer(Credentials credentials, JsonNode call) throws IOException {
        UndoRequest request = new UndoRequest(
                Json.text(call, "object"),
                Json.text(call, "namespace"),
                Json.text(call, "user"),
                moment(call, "to"),
                moment(call, "since"),
                moment(call, "until"),
                List.of(),
                TIMEOUT);
        try (UndoSession session = UndoSession.plan(credentials, request, _ -> {})) {
            // A text, because JavaScript would round large numbers in the plan.
            ObjectNode planned = session.json();
            String plan = planned.path("steps").toString() + planned.path("notes");
            if (!plan.equals(Json.text(call, "confirmed"))) {
                return planned.put("plan", plan).put("written", false);
            }
            try {
                session.write();
                return session.json().put("written", true);
            } catch (IOException e) {
                return session.json().put("written", true).put("interrupted", Failures.text(e));
            }
        }
    }

    private static @Nullable Moment moment(JsonNode call, String option) {
        return call.has(option) ? Moment.ofOption(option, Json.text(call, option)) : null;
    }
}
