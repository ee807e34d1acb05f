package dev.troupe.nodeprocess;

import java.util.concurrent.CompletableFuture;

/** Holds threads back while it is shut. It is open at first. */
final class Gate {
    private volatile CompletableFuture<Void> opened = CompletableFuture.completedFuture(null);

    synchronized void shut() {
        if (opened.isDone()) {
            opened = new CompletableFuture<>();
        }
    }

    synchronized void open() {
        opened.complete(null);
    }

    boolean isOpen() {
        return opened.isDone();
    }

    /** Returns when it is open. */
    void await() {
        opened.join();
    }
}
