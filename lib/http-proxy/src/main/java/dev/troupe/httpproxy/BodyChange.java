package dev.troupe.httpproxy;

/** Changes the body of a backend's response while it is forwarded. One for each response. */
public interface BodyChange {

    /** What to send for the next bytes; it may hold some of them back. */
    byte[] next(byte[] bytes);

    /** What to send after the end of the backend's body. */
    byte[] end();
}
