package dev.troupe.apicommands.upgrade;

import dev.troupe.api.Failures;
import dev.troupe.apicommands.upgrade.UpgradeNodes.Node;
import dev.troupe.protocol.history.JournalMembers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The conditions under which an upgrade goes on. Each method fails with the one that is not met. */
final class UpgradeHealth {
    private final UpgradeNodes cluster;

    UpgradeHealth(UpgradeNodes cluster) {
        this.cluster = cluster;
    }

    /** These nodes and all control nodes are Ready, and all parts of the control nodes are healthy. */
    void requireWell(List<String> names) throws IOException {
        for (Node node : cluster.nodes()) {
            if (!node.isReady() && (node.isControl() || names.contains(node.name()))) {
                throw new IOException(node.name() + " is not Ready");
            }
            List<String> failing = node.isControl() ? cluster.failingParts(node.name()) : List.of();
            if (!failing.isEmpty()) {
                throw new IOException("these parts of " + node.name() + " fail: " + String.join(", ", failing));
            }
        }
    }

    /**
     * The cluster keeps its majority while this control node restarts. One that has too few control nodes for that must at
     * least have all of them.
     *
     * <p>The node must have a prepared job already. Of two commands that ask at once, at least one then sees the other's.
     */
    void requireSpare(String name) throws IOException {
        List<Node> others = cluster.nodes().stream()
                .filter(node -> node.isControl() && !node.name().equals(name))
                .toList();
        List<String> silent = new ArrayList<>();
        for (Node other : others) {
            boolean busy = false;
            try {
                busy = cluster.status(other.name()).busy();
            } catch (IOException e) {
                silent.add(other.name() + " does not answer (" + Failures.text(e) + ')');
            }
            if (busy) {
                throw new IOException(other.name() + " is being upgraded too");
            }
        }
        if (!silent.isEmpty() && 2 * (others.size() - silent.size()) <= others.size() + 1) {
            throw new IOException(
                    "without " + name + " the control nodes have no majority: " + String.join(", ", silent));
        }
        Optional<JournalMembers> journal = cluster.journal();
        if (journal.isPresent() && !journal.get().canSpare(name)) {
            throw new IOException("without " + name + " the journal has no majority; troupe status shows its members");
        }
    }
}
