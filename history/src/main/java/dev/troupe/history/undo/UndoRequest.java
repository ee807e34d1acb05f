package dev.troupe.history.undo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.GoDuration;
import dev.troupe.api.Json;
import dev.troupe.protocol.history.moment.Moment;
import dev.troupe.undoplanner.plan.Exclusion;
import dev.troupe.undoplanner.plan.UndoSelection;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What the user has asked to undo. Texts are empty if they were not given.
 *
 * @param object {@code KIND/NAME}
 * @param to undoes all changes after this moment
 * @param since undoes changes from this moment on
 * @param until undoes changes up to this moment
 * @param head the revision at which the plan is made; empty for the newest
 * @param timeout for each wait: until an object is gone, a kind is served, or a volume makes progress
 * @param volumes whether the undo of a namespace also replaces the data of its volumes
 * @param resume the revision at which an interrupted run with volumes was planned
 * @param pauseSync whether Argo CD and Flux are paused first
 * @param deleteData whether steps that destroy data also run for objects that were not named
 */
record UndoRequest(
        String object,
        String namespace,
        String user,
        @Nullable Moment to,
        @Nullable Moment since,
        @Nullable Moment until,
        List<Exclusion> exclusions,
        String head,
        Duration timeout,
        boolean volumes,
        String resume,
        boolean pauseSync,
        boolean deleteData) {

    /** @throws IllegalArgumentException if the options contradict each other, or select nothing */
    UndoRequest {
        if (to != null && (since != null || until != null || !user.isEmpty())) {
            throw new IllegalArgumentException(
                    "--to undoes everybody's changes up to now; for one user or a period, use --since instead");
        }
        if (to == null && (volumes || !resume.isEmpty())) {
            throw new IllegalArgumentException((volumes ? "--volumes" : "--resume") + " needs --to MOMENT");
        }
        if (!resume.matches("\\d{0,18}")) {
            throw new IllegalArgumentException("--resume needs the number that the interrupted undo has printed");
        }
        if (since == null && (until != null || !user.isEmpty())) {
            throw new IllegalArgumentException((user.isEmpty() ? "--until" : "--user") + " needs --since MOMENT");
        }
        if (object.isEmpty() && namespace.isEmpty() && since == null) {
            throw new IllegalArgumentException(
                    "say what to undo: KIND/NAME, -n NAMESPACE --to MOMENT, or --user NAME --since MOMENT");
        }
    }

    /**
     * Reads the body of a request, which has the options of {@code troupe undo} as texts.
     *
     * @throws ApiException 400
     */
    static UndoRequest of(JsonNode body, Instant now) {
        try {
            body.properties().forEach(UndoRequest::check);
            ZoneId zone = ZoneId.of(body.path("zone").asText("UTC"));
            Function<String, @Nullable Moment> moment =
                    name -> body.has(name) ? Moment.parse(Json.text(body, name), now, zone) : null;
            return new UndoRequest(
                    Json.text(body, "object"),
                    Json.text(body, "namespace"),
                    Json.text(body, "user"),
                    moment.apply("to"),
                    moment.apply("since"),
                    moment.apply("until"),
                    Json.texts(body.path("exclude")).stream()
                            .map(Exclusion::new)
                            .toList(),
                    Json.text(body, "head"),
                    GoDuration.parse(body.path("timeout").asText("2m")),
                    body.path("volumes").asBoolean(),
                    Json.text(body, "resume"),
                    body.path("pauseSync").asBoolean(),
                    body.path("deleteData").asBoolean());
        } catch (IllegalArgumentException | DateTimeException e) {
            throw ApiException.badRequest(Failures.text(e));
        }
    }

    /** An option that is ignored would widen the undo. */
    private static void check(Map.Entry<String, JsonNode> option) {
        JsonNode value = option.getValue();
        boolean valid = switch (option.getKey()) {
            case "object", "namespace", "user", "to", "since", "until", "zone", "head", "timeout", "confirmed" ->
                value.isTextual();
            case "resume" -> value.isTextual();
            case "exclude" -> value.isArray() && value.valueStream().allMatch(JsonNode::isTextual);
            case "yes", "volumes", "pauseSync", "deleteData" -> value.isBoolean();
            default -> throw new IllegalArgumentException("an undo has no option " + option.getKey());
        };
        if (!valid) {
            throw new IllegalArgumentException("the option " + option.getKey() + " has the wrong type");
        }
    }

    /** The same request with revisions for its moments: an age means another moment each time. */
    UndoRequest within(UndoSelection period) {
        return new UndoRequest(
                object,
                namespace,
                user,
                to == null ? null : Moment.parse(Long.toString(period.after())),
                since == null ? null : Moment.parse(Long.toString(period.after() + 1)),
                until == null ? null : Moment.parse(Long.toString(period.upTo())),
                exclusions,
                "",
                timeout,
                volumes,
                resume,
                pauseSync,
                deleteData);
    }

    boolean hasPeriod() {
        return to != null || since != null;
    }

    /** The options that replace those of a request, so that it selects the same changes whenever it is sent again. */
    ObjectNode pinned(UndoHistory history) {
        UndoRequest exact = within(history.selection());
        ObjectNode options = Json.object().put("head", Long.toString(history.head()));
        Optional.ofNullable(exact.to).ifPresent(moment -> options.put("to", moment.value()));
        Optional.ofNullable(exact.since).ifPresent(moment -> options.put("since", moment.value()));
        Optional.ofNullable(exact.until).ifPresent(moment -> options.put("until", moment.value()));
        return options;
    }
}
