package dev.troupe.junit.engine;

import java.io.IOException;

/** Starts threads that do not keep the JVM alive. */
final class Daemons {
    private Daemons() {}

    @FunctionalInterface
    interface Work {
        void run() throws IOException, InterruptedException;
    }

    /** A failure goes to standard error. */
    static Thread start(String name, Work work) {
        Runnable reporting = () -> {
            try {
                work.run();
            } catch (IOException | InterruptedException e) {
                System.err.println(name + " has failed: " + e);
            }
        };
        Thread thread = new Thread(reporting, name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }
}
