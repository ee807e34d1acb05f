package dev.troupe.httpserver;

import dev.troupe.api.ApiException;

/**
 * The server resources that a request uses. They are released after its response was sent or its connection was closed.
 */
public interface Turn {
    /** Smaller bodies and responses are not counted, because their total size is always small. */
    int SMALL_BYTES = 64 * 1024;

    /** The error when the server is overloaded. */
    ApiException BUSY = busy(1);

    /** The same error for clients that shall wait longer. */
    static ApiException busy(int retryAfterSeconds) {
        return ApiException.tooManyRequests("Too many requests, please try again later.", retryAfterSeconds);
    }

    /** The turn of requests that use no limited resources, and so never wait. */
    Turn FREE = new Turn() {
        @Override
        public void receive(long bytes, Runnable late) {}

        @Override
        public void received() {}

        @Override
        public boolean answer(Body body, Runnable late) {
            return true;
        }

        @Override
        public void answered() {}

        @Override
        public void over() {}
    };

    /**
     * Starts to read a body.
     *
     * @param bytes its maximum length
     * @param late runs, on any thread, if reading takes too long
     * @throws ApiException 429 if there is not enough memory at the moment
     */
    void receive(long bytes, Runnable late);

    /** The body has been received. */
    void received();

    /**
     * Starts to send a response; returns false if there is not enough memory at the moment.
     *
     * @param late runs, on any thread, if the client does not read it in time
     */
    boolean answer(Body body, Runnable late);

    /** The rest depends on others: the client reads a complete response, or another server creates it. May be repeated. */
    void answered();

    /** Releases everything; may be called repeatedly. */
    void over();
}
