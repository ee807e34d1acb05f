package dev.troupe.apicommands.upgrade;

import dev.troupe.protocol.history.JournalMembers;
import dev.troupe.protocol.node.UpgradeRequest;
import dev.troupe.protocol.node.UpgradeStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The cluster, as a {@link RollingUpgrade} uses it. Each method makes one attempt. */
public interface UpgradeNodes {
    /**
     * A Node in the API.
     *
     * @param architecture its processor, such as {@code amd64}
     * @param osImage the name and the version of its distribution
     * @param isRetired whether the Troupe that has last reported it is too old to run beside this one
     */
    record Node(
            String name, boolean isControl, boolean isReady, String architecture, String osImage, boolean isRetired) {}

    /** A server has answered no, so another attempt is useless. */
    final class Refusal extends IOException {
        private static final long serialVersionUID = 1L;

        public Refusal(String message) {
            super(message);
        }
    }

    /** All nodes. The other methods know only the nodes that this one has returned. */
    List<Node> nodes() throws IOException;

    /** Empty if the journal is not replicated. */
    Optional<JournalMembers> journal() throws IOException;

    /** The unhealthy parts of a control node. */
    List<String> failingParts(String node) throws IOException;

    UpgradeStatus status(String node) throws IOException;

    /** Begins a job. The file is not sent for a rollback. */
    UpgradeStatus begin(String node, UpgradeRequest request, Path file) throws IOException;

    /** Lets a prepared job install its package. */
    void proceed(String node, String job) throws IOException;

    /** Ends a prepared job. */
    void cancel(String node, String job) throws IOException;
}
