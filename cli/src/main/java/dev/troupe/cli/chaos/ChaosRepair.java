package dev.troupe.cli.chaos;

import dev.troupe.apicommands.access.ClusterDirectory;
import dev.troupe.apicommands.chaos.Damage;
import dev.troupe.apicommands.chaos.NodeDrain;
import dev.troupe.apicommands.chaos.load.Connection;
import dev.troupe.cli.local.RootlessCluster;
import dev.troupe.host.file.LockFile;
import dev.troupe.host.process.ProcessExit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The work of {@code troupe chaos stop}: ends a run, and repairs what it left. */
public final class ChaosRepair {
    /** A run repairs everything before it ends, which includes the start of nodes. */
    private static final Duration LONGEST_REPAIR = Duration.ofMinutes(10);

    private final ClusterDirectory directory;
    private final Consumer<String> say;

    /** @param say receives progress messages, a line each */
    public ChaosRepair(ClusterDirectory directory, Consumer<String> say) {
        this.directory = directory;
        this.say = say;
    }

    /** The list of what is broken. */
    Path file() {
        return directory.root().resolve("chaos.json");
    }

    /** Ends the run if there is one; returns when everything is repaired. @return whether there was something to do */
    public boolean stop() throws IOException, InterruptedException {
        Optional<OpenDamage.Content> open = OpenDamage.read(file());
        open.flatMap(OpenDamage.Content::process).ifPresent(run -> {
            run.destroy();
            ProcessExit.await(run, LONGEST_REPAIR);
        });
        repair();
        return open.isPresent();
    }

    /** For a cluster that is about to be removed: waits for a repair under way, and keeps a later one from starting nodes. */
    public void forget() throws IOException {
        try (LockFile _ = LockFile.acquire(lockFile("chaos.lock"))) {
            OpenDamage.delete(file());
        }
    }

    /** Another process that runs a scenario now. */
    Optional<ProcessHandle> otherRun() {
        return OpenDamage.read(file())
                .flatMap(OpenDamage.Content::process)
                .filter(process -> !process.equals(ProcessHandle.current()));
    }

    /** Refuses to begin while there is another run, and repairs what a killed one has left. */
    void refuseSecondRun() throws IOException, InterruptedException {
        Optional<ProcessHandle> other = otherRun();
        if (other.isPresent()) {
            throw new IllegalStateException(
                    "process " + other.get().pid() + " runs a scenario in this cluster; troupe chaos stop ends it");
        }
        repair();
    }

    /** Repairs what is left, and removes the run's namespace. */
    void repair() throws IOException, InterruptedException {
        repair(open -> true);
    }

    /** As {@link #repair()}, but only what this run has left, and not a later one. @param run its namespace */
    public void repairAfter(String run) throws IOException, InterruptedException {
        repair(open -> open.namespace().equals(run));
    }

    /** One process at a time: what the other has repaired is not broken any more. */
    private void repair(Predicate<OpenDamage.Content> isMeant) throws IOException, InterruptedException {
        if (!Files.exists(file())) {
            return;
        }
        try (LockFile _ = LockFile.acquire(lockFile("chaos.lock"))) {
            Optional<OpenDamage.Content> open = OpenDamage.read(file()).filter(isMeant);
            if (open.isPresent()) {
                repair(open.get());
            }
        }
    }

    /** A file to lock. For root it is not on the cluster's disk, which a run may fill. */
    Path lockFile(String name) throws IOException {
        if (directory.isRootless()) {
            new RootlessCluster(directory, say).refuseSudo();
            return directory.root().resolve(name);
        }
        return Files.createDirectories(directory.runtimeDirectory("")).resolve(name);
    }

    private void repair(OpenDamage.Content open) throws IOException, InterruptedException {
        HostDamage damage = HostDamage.in(directory, say);
        for (Damage each : open.damage()) {
            say.accept("repairing " + each.where() + " (" + each.kind() + ")");
            damage.repair(each);
        }
        if (directory.hasCluster() || new RootlessCluster(directory, say).isRunning()) {
            try (Connection connection =
                    LocalTarget.in(directory, say).cluster().connect()) {
                NodeDrain.uncordonAll(connection, open.namespace());
                connection.delete("/api/v1/namespaces/" + open.namespace());
            }
        }
        OpenDamage.delete(file());
    }
}
