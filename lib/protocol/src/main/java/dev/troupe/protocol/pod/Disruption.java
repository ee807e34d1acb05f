package dev.troupe.protocol.pod;

import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import java.util.List;

/**
 * The request to a PodDisruptionBudget's entity for the eviction of one pod. The entity allows or refuses evictions one
 * after the other, so concurrent ones never exceed the budget.
 */
public final class Disruption {
    /** The subresource of the request. Clients cannot send it, because the kind does not declare it. */
    public static final String SUBRESOURCE = "disruption";

    /** The field of the request with the pod's name. */
    public static final String POD = "pod";

    private static final int RETRY_SECONDS = 10;

    private Disruption() {}

    /** The refusal of an eviction; {@code kubectl drain} tries again. */
    public static ApiException refusal(String cause) {
        return refusal(cause, 0);
    }

    /** The refusal while the budget's status is out of date. */
    public static ApiException busy(String budget) {
        return refusal("The disruption budget " + budget + " is still being processed by the server.", RETRY_SECONDS);
    }

    /** The refusal by a budget whose status is invalid. Its cause tells clients that it is not about their rights. */
    public static ApiException forbidden(ResourceKey budget, String why, String cause) {
        ApiException refusal = ApiException.forbidden(budget, why);
        String message = "The disruption budget " + budget.name() + " does not allow evicting pods currently: " + cause;
        return new ApiException(
                refusal.code(),
                refusal.reason(),
                refusal.text(),
                "policy",
                "poddisruptionbudgets",
                budget.name(),
                List.of(new ApiException.Cause("DisruptionBudget", message, "")),
                0);
    }

    private static ApiException refusal(String cause, int retrySeconds) {
        return new ApiException(
                429,
                "TooManyRequests",
                "Cannot evict pod as it would violate the pod's disruption budget.",
                "",
                "",
                "",
                List.of(new ApiException.Cause("DisruptionBudget", cause, "")),
                retrySeconds);
    }
}
