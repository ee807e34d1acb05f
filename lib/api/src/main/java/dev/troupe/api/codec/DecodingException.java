package dev.troupe.api.codec;

import dev.troupe.api.ApiException;
import java.util.List;

/** A body that cannot be decoded, with Go's message; {@link ObjectDecoder} adds the context. */
final class DecodingException extends Exception {
    private static final long serialVersionUID = 1L;

    /** In place of a line, if the message begins with the right one. */
    static final int IN_MESSAGE = -1;

    private final int line;
    private final transient List<ApiException.Cause> causes;

    DecodingException(String message) {
        this(message, 0);
    }

    DecodingException(String message, int line) {
        this(message, line, List.of());
    }

    private DecodingException(String message, int line, List<ApiException.Cause> causes) {
        super(message, null, false, false);
        this.line = line;
        this.causes = causes;
    }

    /** The same error with the field that it is about, which Go's message does not name. */
    DecodingException at(String field, String explanation) {
        return new DecodingException(
                text(), line, List.of(new ApiException.Cause("FieldValueInvalid", explanation, field)));
    }

    /** For {@code details.causes} of the refusal. */
    List<ApiException.Cause> causes() {
        return causes;
    }

    /** The line of the error for messages about files, from 1; 0 if it is unknown. */
    int line() {
        return line;
    }

    /** The message, never null. */
    String text() {
        String message = getMessage();
        return message == null ? "" : message;
    }
}
