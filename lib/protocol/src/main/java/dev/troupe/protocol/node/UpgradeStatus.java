package dev.troupe.protocol.node;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/**
 * What a node reports about its program and its latest upgrade.
 *
 * @param format how the program is installed; null if the node cannot replace it
 * @param problem why the node cannot begin an upgrade; empty if it can
 * @param installed the SHA-256 digest of the program's package; empty unless an upgrade has installed it
 * @param canGoBack whether the node has kept the program before this package
 * @param previousVersion the version of that program, as {@code 1.2.3}; null if it is unknown
 * @param job the latest upgrade or rollback; null if there was none
 */
public record UpgradeStatus(
        @Nullable PackageFormat format,
        @JsonProperty("obstacle") String problem,
        String installed,
        boolean canGoBack,
        @Nullable String previousVersion,
        @Nullable Job job) {
    /** The path on a node's port. */
    public static final String PATH = "/troupe/upgrade";

    /**
     * An upgrade or a rollback on one node.
     *
     * @param order the request that began it. Other versions read the JSON field by this name
     * @param message the cause of a failure
     */
    public record Job(String id, UpgradeRequest order, Phase phase, String message) {}

    /** The steps of a job. The installer of one version writes these names, and the node of another reads them. */
    public enum Phase {
        /** Tries the package, and saves the present program. */
        CHECKING,
        /** Has changed nothing, and waits for the signal to proceed. */
        PREPARED,
        INSTALLING,
        STARTING,
        /** The new program is ready, and the job records that. */
        FINISHING,
        /** The new program has failed, and the saved one is being installed. */
        RETURNING,
        /** The node runs the new program. */
        DONE,
        /** Nothing was changed. */
        REFUSED,
        /** The node runs the saved program again. */
        RETURNED,
        /** The saved program has failed too, or somebody has stopped the installer. */
        STUCK;

        public boolean isFinal() {
            return compareTo(DONE) >= 0;
        }
    }

    /** Whether a job is in progress. */
    public boolean busy() {
        return job != null && !job.phase().isFinal();
    }
}
