package dev.troupe.expression.cost;

import org.jspecify.annotations.Nullable;

/** An expression, or all of an object, cost more than they may. The message is that of Kubernetes. */
public final class CostExceededException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    static final String ONE = "operation cancelled: actual cost limit exceeded";
    static final String ALL =
            "validation failed due to running out of cost budget, no further validation rules will be run";

    CostExceededException(String message) {
        super(message, null, false, false);
    }

    /** The exception that has caused a failure; null if there is none. */
    public static @Nullable CostExceededException in(Throwable failure) {
        Throwable cause = failure;
        while (cause != null && !(cause instanceof CostExceededException)) {
            cause = cause.getCause();
        }
        return (CostExceededException) cause;
    }
}
