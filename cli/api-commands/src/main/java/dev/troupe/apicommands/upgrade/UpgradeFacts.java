package dev.troupe.apicommands.upgrade;

import dev.troupe.protocol.journal.SchemaState;
import java.util.List;
import java.util.Optional;

/**
 * A running cluster, and the program that is installed on this machine.
 *
 * @param installed the version of the program
 * @param isLocal whether {@code troupe up} has created the cluster; otherwise it consists of machines
 * @param nodes all of them
 * @param schema of the database; empty if it cannot be read from here
 * @param exclusivePods as {@code namespace/name}, those that ask to be stopped when their node has no lease
 * @param retiredNodes the names of the Ready nodes that are too old to run beside this version
 */
public record UpgradeFacts(
        String installed,
        boolean isLocal,
        List<Node> nodes,
        Optional<SchemaState> schema,
        List<String> exclusivePods,
        List<String> retiredNodes) {
    public UpgradeFacts {
        nodes = List.copyOf(nodes);
        exclusivePods = List.copyOf(exclusivePods);
        retiredNodes = List.copyOf(retiredNodes);
    }

    /**
     * A node.
     *
     * @param isControl whether it serves the API and uses the database
     * @param version that it runs; empty if it is too old to tell it
     * @param isOtherBuild whether it certainly runs another build than the installed one, even if the version is the same
     */
    public record Node(String name, boolean isControl, String version, boolean isOtherBuild) {}
}
