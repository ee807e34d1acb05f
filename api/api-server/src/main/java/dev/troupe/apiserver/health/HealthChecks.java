package dev.troupe.apiserver.health;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Health checks by name. Each returns an empty result if healthy, else a reason for the log. They run concurrently on
 * every health request, on threads that may block.
 *
 * @param always checks of all health endpoints: components without which this node cannot work
 * @param readiness additional checks of {@code /readyz}: conditions that may need action elsewhere, or time
 */
public record HealthChecks(
        Map<String, Supplier<Optional<String>>> always, Map<String, Supplier<Optional<String>>> readiness) {
    /** No checks. */
    public static final HealthChecks NONE = new HealthChecks(Map.of(), Map.of());
}
