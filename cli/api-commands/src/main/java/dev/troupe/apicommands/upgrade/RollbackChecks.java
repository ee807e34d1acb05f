package dev.troupe.apicommands.upgrade;

import dev.troupe.api.gates.NewerApi;
import dev.troupe.apicommands.upgrade.UpgradeNodes.Node;
import dev.troupe.protocol.node.UpgradeStatus;
import dev.troupe.protocol.volume.copy.VolumeHome;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Refuses to take a node back to a version under which something in the cluster would stop working. */
final class RollbackChecks {
    private static final int NAMED_OBJECTS = 50;

    private final UpgradeNodes cluster;
    private final boolean ignoresPool;
    private final UpgradeProgress progress;
    private final Duration timeout;
    private boolean hasSearchedObjects;

    RollbackChecks(UpgradeNodes cluster, boolean ignoresPool, UpgradeProgress progress, Duration timeout) {
        this.cluster = cluster;
        this.ignoresPool = ignoresPool;
        this.progress = progress;
        this.timeout = timeout;
    }

    /** @throws IOException with what would stop working, and what the user can do */
    void require(Node node, UpgradeStatus status) throws IOException {
        String goingBack = node.name() + " would go back to " + status.previousVersion();
        if (status.previousLacksPool() && !ignoresPool) {
            requireReadableVolumes(node, goingBack);
        }
        // The search reads all pods, so it is not repeated for each worker.
        boolean isSearchDue = node.isControl() || !hasSearchedObjects;
        if (isSearchDue && status.previousLacksNewerApi()) {
            requireKnownObjects(goingBack);
            hasSearchedObjects = true;
        }
    }

    private void requireReadableVolumes(Node node, String goingBack) throws IOException {
        List<String> claims = progress.await(timeout, () -> cluster.claimsInPool(node.name()));
        if (!claims.isEmpty()) {
            throw new IOException(goingBack + ", which cannot mount the volumes of these claims in its pool: "
                    + String.join(", ", claims)
                    + ". Annotate them with " + VolumeHome.POOL + "=false, stop all their pods, and start them again."
                    + " With --ignore-pool the node goes back anyway");
        }
    }

    private void requireKnownObjects(String goingBack) throws IOException {
        List<String> objects = progress.await(timeout, cluster::newerObjects);
        if (objects.isEmpty()) {
            return;
        }
        StringBuilder message = new StringBuilder(goingBack + ", but these objects need " + NewerApi.RELEASE + ":\n");
        objects.stream()
                .limit(NAMED_OBJECTS)
                .forEach(object -> message.append("  ").append(object).append('\n'));
        if (objects.size() > NAMED_OBJECTS) {
            message.append("  and ").append(objects.size() - NAMED_OBJECTS).append(" more\n");
        }
        throw new IOException(message + "Delete those of new kinds, and change these fields in the others.");
    }
}
