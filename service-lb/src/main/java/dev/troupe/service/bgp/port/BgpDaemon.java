package dev.troupe.service.bgp.port;

import java.io.IOException;

/** The process that has a node's BGP sessions. Methods block briefly; one caller at a time. */
public interface BgpDaemon {

    /** The host does not have the program. */
    final class NotInstalled extends IOException {
        private static final long serialVersionUID = 1;

        public NotInstalled(String message) {
            super(message);
        }
    }

    /** Whether this JVM or an earlier one has started it, and none has stopped it. */
    boolean wasStarted();

    /**
     * Makes it run with this configuration: starts it, adopts it, or changes it.
     *
     * @throws IOException if it refuses; one that runs keeps the configuration that it has
     */
    void run(String config) throws IOException;

    /** Confirms that the routes are up to date. Without this for some time, they become paths of last resort. */
    void confirm() throws IOException;

    /** Its description of all protocols. */
    String protocols() throws IOException;

    /** Starts a protocol again that the daemon has given up. */
    void enable(String protocol) throws IOException;

    /** Ends its sessions and itself, if it runs, and removes its files. */
    void stop() throws IOException;
}
