package dev.troupe.api.codec;

/** A body that cannot be decoded, with Go's message; {@link ObjectDecoder} adds the context. */
final class DecodingException extends Exception {
    private static final long serialVersionUID = 1L;

    /** In place of a line, if the message begins with the right one. */
    static final int IN_MESSAGE = -1;

    private final int line;

    DecodingException(String message) {
        this(message, 0);
    }

    DecodingException(String message, int line) {
        super(message, null, false, false);
        this.line = line;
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
