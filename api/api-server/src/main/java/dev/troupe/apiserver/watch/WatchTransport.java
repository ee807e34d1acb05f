package dev.troupe.apiserver.watch;

/** Carries the events of one watch to its client. All methods run on the event loop of the connection. */
interface WatchTransport {
    /**
     * @param writable runs when the connection accepts data again
     * @param gone runs when the client has left, possibly at once and more than once
     */
    void listen(Runnable writable, Runnable gone);

    /** Whether the client must read before more is added. */
    boolean isFull();

    /**
     * Adds an event, which may wait until {@link #flush}.
     *
     * @param object the result of {@link WatchFormat#encode}
     */
    void add(String type, byte[] object);

    void flush();

    /** Ends the watch after the events that were added. */
    void end();
}
