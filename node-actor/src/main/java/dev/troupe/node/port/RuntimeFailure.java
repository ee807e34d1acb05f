package dev.troupe.node.port;

import dev.troupe.api.Failures;
import org.jspecify.annotations.Nullable;

/** The runtime refused a call or could not be reached. Its own message is suitable for an event or a status. */
public final class RuntimeFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Kind kind;

    /** The kind of failure, as far as callers distinguish it. */
    public enum Kind {
        NOT_FOUND,
        ALREADY_EXISTS,
        INVALID_ARGUMENT,
        FAILED_PRECONDITION,
        /** Credentials were missing or wrong (image pulls). */
        UNAUTHENTICATED,
        DEADLINE_EXCEEDED,
        /** The runtime does not answer; a retry may succeed. */
        UNAVAILABLE,
        /** The runtime is too old for this call. */
        UNIMPLEMENTED,
        OTHER
    }

    public RuntimeFailure(Kind kind, String message) {
        this(kind, message, null);
    }

    public RuntimeFailure(Kind kind, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    /** Whether a call has failed because its sandbox, container or image does not exist. */
    public static boolean isNotFound(Throwable failure) {
        return Failures.cause(failure) instanceof RuntimeFailure refusal && refusal.kind == Kind.NOT_FOUND;
    }

    public Kind kind() {
        return kind;
    }

    /** The message, which is never null here. */
    public String text() {
        String message = getMessage();
        return message == null ? "" : message;
    }
}
