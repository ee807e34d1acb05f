package dev.troupe.apicommands.access;

import java.util.List;

/**
 * A node as this machine sees it; only the API knows whether it is ready.
 *
 * @param pid the process id of its JVM, or 0 if it does not run
 * @param since the time since which it runs, or empty if it does not
 */
public record LocalNodeStatus(String name, long pid, List<String> role, String address, String since) {
    /** The port on which a node serves the API. */
    public static final int API_PORT = 6443;
}
