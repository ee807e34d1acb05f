package dev.troupe.httpserver;

import java.util.concurrent.atomic.AtomicLong;

/** A memory limit that several requests share. */
public final class Bytes {
    private final long limit;
    private final AtomicLong taken = new AtomicLong();

    /** @param limit how many bytes may be reserved at the same time */
    public Bytes(long limit) {
        this.limit = limit;
    }

    /**
     * Reserves bytes if they are available. A single request may exceed the limit, otherwise it could never be served.
     */
    public boolean take(long count) {
        while (true) {
            long before = taken.get();
            if (before > 0 && before + count > limit) {
                return false;
            }
            if (taken.compareAndSet(before, before + count)) {
                return true;
            }
        }
    }

    /** Returns reserved bytes. */
    public void give(long count) {
        taken.addAndGet(-count);
    }
}
