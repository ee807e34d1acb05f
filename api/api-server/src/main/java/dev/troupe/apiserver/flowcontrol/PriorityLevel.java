package dev.troupe.apiserver.flowcontrol;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import io.vertx.core.http.HttpHeaders;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A PriorityLevelConfiguration with its seats.
 *
 * @param uid encoded for headers; empty if the object does not exist
 * @param exempt whether its requests never wait
 * @param seats the nominal number, and its range when levels lend seats to each other
 * @param maxWidth the maximum number of seats that one request may take
 * @param queues are kept when the configuration changes
 */
record PriorityLevel(
        String name,
        CharSequence uid,
        boolean exempt,
        Seats seats,
        int maxWidth,
        FairQueues queues,
        RetryAfter retryAfter) {
    private static final double PERCENT = 100;

    /** The maximum number of seats that a request may take in any level. */
    private static final int MAX_WIDTH = 10;

    /** The part of a level's seats that one request may take. */
    private static final double WIDEST_PART = 0.15;

    /**
     * How many large lists a level works on at the same time, for each processor. More would not be faster, but other
     * requests would have to share the processors with all of them.
     */
    private static final int LISTS_PER_PROCESSOR = 2;

    /**
     * @param lowerLimit the seats after lending all that it may lend; one seat stays, also on a small server
     * @param upperLimit the seats after borrowing all that it may borrow
     */
    record Seats(int nominal, int lowerLimit, int upperLimit) {}

    /** The level's number of shares. */
    static int shares(JsonNode level) {
        return limits(level).path("nominalConcurrencyShares").asInt();
    }

    private static JsonNode limits(JsonNode level) {
        JsonNode spec = level.path("spec");
        return spec.path(Json.text(spec, "type").equals("Exempt") ? "exempt" : "limited");
    }

    /**
     * @param serverSeats the seats of all levels
     * @param allShares the shares of all levels
     * @param former the same level before its configuration changed, null for a new one
     */
    static PriorityLevel of(
            JsonNode level, int serverSeats, int allShares, @Nullable PriorityLevel former, LongSupplier clock) {
        JsonNode limits = limits(level);
        boolean exempt = Json.text(level.path("spec"), "type").equals("Exempt");
        int nominal = (int) Math.ceil((double) serverSeats * shares(level) / Math.max(1, allShares));
        int lendable = percent(nominal, limits.path("lendablePercent").asInt());
        JsonNode borrowing = limits.path("borrowingLimitPercent");
        int borrowed = borrowing.isNumber() ? percent(nominal, borrowing.asInt()) : serverSeats;
        QueueSettings settings = QueueSettings.of(limits);
        int width = settings.queues() == 0
                ? MAX_WIDTH
                : (int) Math.max(
                        1,
                        Math.min(
                                MAX_WIDTH,
                                Math.min(Math.ceil(nominal * WIDEST_PART), nominal / (double) settings.handSize())));
        FairQueues queues = former != null
                ? former.queues()
                : new FairQueues(
                        clock,
                        settings,
                        exempt ? Integer.MAX_VALUE : nominal - lendable / 2,
                        LISTS_PER_PROCESSOR * Runtime.getRuntime().availableProcessors());
        queues.configure(settings);
        return new PriorityLevel(
                Json.text(level.path("metadata"), "name"),
                HttpHeaders.createOptimized(Json.text(level.path("metadata"), "uid")),
                exempt,
                new Seats(nominal, Math.max(Math.min(1, nominal), nominal - lendable), nominal + borrowed),
                width,
                queues,
                former != null ? former.retryAfter() : new RetryAfter(clock));
    }

    private static int percent(int seats, int percent) {
        return (int) Math.round(seats * percent / PERCENT);
    }
}
