package dev.troupe.apiserver.gateway;

/** The connection of one worker's feed. Any thread may call it; it does not block. */
interface FeedOutlet {
    /** @param written runs on any thread when the connection has taken the text; never if it breaks */
    void write(byte[] text, Runnable written);

    /** Ends the feed, even if the worker does not read. */
    void end();
}
