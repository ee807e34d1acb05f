package dev.troupe.apicommands.access;

import java.util.List;

/**
 * A node as this machine sees it; only the API knows whether it is ready.
 *
 * @param pid of its JVM, 0 if it does not run
 * @param since when it runs, empty if it does not
 */
public record LocalNodeStatus(String name, long pid, List<String> role, String address, String since) {
    /** The port on which a node serves the API. */
    public static final int API_PORT = 6443;
}
