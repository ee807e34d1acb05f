package dev.troupe.apicommands.upgrade;

import dev.troupe.api.Failures;
import dev.troupe.apicommands.upgrade.UpgradeNodes.Node;
import dev.troupe.apicommands.upgrade.UpgradeNodes.Refusal;
import dev.troupe.protocol.history.JournalMembers;
import dev.troupe.protocol.node.OldestRelease;
import dev.troupe.protocol.node.PackageFormat;
import dev.troupe.protocol.node.UpgradeRequest;
import dev.troupe.protocol.node.UpgradeStatus;
import dev.troupe.protocol.node.UpgradeStatus.Job;
import dev.troupe.protocol.node.UpgradeStatus.Phase;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Upgrades the nodes to a package one at a time, or rolls them back. All state is on the nodes: a node finishes its job
 * without this command, and the next run resumes where the last one stopped.
 */
public final class RollingUpgrade {
    /** For a cluster that should be healthy now. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final UpgradeNodes cluster;
    private final List<PackageFile> files;
    private final UpgradeRequest request;
    private final UpgradeProgress progress;
    private final UpgradeHealth health;
    private final Duration stepTimeout;
    private final Duration longestRestart;

    /** The nodes that have reached the goal, in this run or before. */
    private final List<String> done = new ArrayList<>();

    /** The package of each node that has passed the survey. */
    private final Map<String, PackageFile> chosen = new HashMap<>();

    /** @param request what all nodes do; each gets it with the digest of its own package */
    public RollingUpgrade(
            UpgradeNodes cluster, List<PackageFile> files, UpgradeRequest request, UpgradeProgress progress) {
        this.cluster = cluster;
        this.files = files;
        this.request = request;
        this.progress = progress;
        this.health = new UpgradeHealth(cluster);
        Duration timeout = Duration.ofSeconds(request.timeoutSeconds());
        this.stepTimeout = Collections.min(List.of(TIMEOUT, timeout));
        this.longestRestart = timeout.multipliedBy(2).plus(TIMEOUT); // there and back
    }

    /**
     * Returns when all nodes have reached the goal.
     *
     * @param names of the nodes; empty for all
     * @throws IOException at the first failure, with its cause and the state of the cluster
     */
    public void run(List<String> names) throws IOException {
        List<Node> nodes = inOrder(names);
        try {
            for (Node node : nodes) {
                survey(node);
            }
            announce(nodes);
            if (!request.rollback()) {
                tryOnEachSystem(nodes);
            }
        } catch (IOException e) {
            throw new IOException(Failures.text(e) + "\nNothing was changed. With --node you can leave nodes out.");
        }
        for (Node node : nodes) {
            try {
                take(node, node.name() + " (" + (done.size() + 1) + " of " + nodes.size() + "): ");
            } catch (IOException e) {
                throw new IOException("stopped at " + node.name() + ": " + Failures.text(e) + '\n' + advice());
            }
        }
        progress.say(
                request.rollback()
                        ? "none of these nodes has the package any more"
                        : "these nodes have the package. To go back: troupe upgrade rollback "
                                + PackageChoice.paths(files));
    }

    private void announce(List<Node> nodes) {
        for (PackageFile file : files) {
            List<String> names = nodes.stream()
                    .map(Node::name)
                    .filter(name -> fileOf(name).equals(file))
                    .toList();
            if (!names.isEmpty()) {
                progress.say((request.rollback() ? "leaving " : "installing ") + file.path() + " (sha256 "
                        + file.sha256() + ") on " + String.join(", ", names));
            }
        }
    }

    private PackageFile fileOf(String node) {
        return Objects.requireNonNull(chosen.get(node));
    }

    private UpgradeRequest requestFor(String node) {
        return new UpgradeRequest(
                fileOf(node).sha256(), request.rollback(), request.containerd(), request.timeoutSeconds());
    }

    /** Control nodes come first, because they migrate the database; their leader last, so that it changes only once. */
    private List<Node> inOrder(List<String> names) throws IOException {
        List<Node> all = progress.await(stepTimeout, cluster::nodes);
        for (String name : names) {
            if (all.stream().noneMatch(node -> node.name().equals(name))) {
                throw new IOException("there is no node " + name);
            }
        }
        if (!request.rollback()) {
            refuseRetired(all, names);
        }
        String leader = progress.await(stepTimeout, cluster::journal)
                .flatMap(JournalMembers::leader)
                .orElse("");
        return all.stream()
                .filter(node -> names.isEmpty() || names.contains(node.name()))
                .sorted(Comparator.comparing((Node node) -> node.isControl() == request.rollback())
                        .thenComparing(node -> node.name().equals(leader))
                        .thenComparing(Node::name))
                .toList();
    }

    /**
     * Refuses nodes that are too old. Such a node can be left out if it is down, because the cluster does not let it
     * become Ready again.
     */
    private static void refuseRetired(List<Node> all, List<String> names) throws IOException {
        List<String> retired = new ArrayList<>();
        for (Node node : all) {
            boolean isSelected = names.isEmpty() || names.contains(node.name());
            if (node.isRetired() && (isSelected || node.isReady())) {
                retired.add(node.name());
            }
        }
        if (!retired.isEmpty()) {
            throw new IOException("these nodes run " + OldestRelease.OLDER + ": " + String.join(", ", retired) + ". "
                    + OldestRelease.WAY
                    + ".\nNothing was changed. With --node you can leave out nodes that are away.");
        }
    }

    /** Finds what would stop the upgrade half-way, before it changes anything. */
    private void survey(Node node) throws IOException {
        String name = node.name();
        UpgradeStatus status = progress.await(stepTimeout, () -> status(name));
        PackageFormat format = status.format();
        if (request.rollback()) {
            chosen.put(name, PackageChoice.toLeave(files, status));
        } else if (format != null) {
            chosen.put(name, PackageChoice.toInstall(files, node, format));
        } else {
            throw new IOException(name + " cannot take a package: " + status.problem());
        }
        if (isThere(name, status) || status.busy()) {
            return;
        }
        if (!status.problem().isEmpty()) {
            throw new IOException(name + " cannot take a package: " + status.problem());
        }
        if (request.rollback()) {
            refuseRetiredTarget(name, status.previousVersion());
        }
    }

    private static void refuseRetiredTarget(String node, @Nullable String previousVersion) throws IOException {
        if (previousVersion != null && OldestRelease.isNewerThan(previousVersion)) {
            throw new IOException(
                    node + " would go back to " + previousVersion + ", and this version runs beside nothing older than "
                            + OldestRelease.NAME + ". Stop all nodes and restore a backup of " + previousVersion
                            + " with that version, or go back to "
                            + OldestRelease.NAME + " first and use its troupe command.");
        }
    }

    /**
     * Only a node can tell whether a package runs with its libraries. The first node that changes tries its package anyway
     * before anything stops. Of each other system, one node tries it now.
     */
    private void tryOnEachSystem(List<Node> nodes) throws IOException {
        Set<List<String>> systems = new HashSet<>();
        boolean isFirstToChange = true;
        for (Node node : nodes) {
            String name = node.name();
            boolean isNewSystem = systems.add(List.of(fileOf(name).sha256(), node.architecture(), node.osImage()));
            if (!isThere(name, progress.await(stepTimeout, () -> status(name)))) {
                if (isNewSystem && !isFirstToChange) {
                    tryOn(node);
                }
                isFirstToChange = false;
            }
        }
    }

    /** Lets the node prepare a job, and cancels that. */
    private void tryOn(Node node) throws IOException {
        String name = node.name();
        String activity = name + ": trying the package on " + node.osImage() + " for " + node.architecture();
        progress.say(activity);
        UpgradeStatus status = progress.await(longestRestart, () -> idleOrOurs(name));
        if (!status.busy()) {
            status = cluster.begin(name, requestFor(name), fileOf(name).path());
        }
        Job job = Objects.requireNonNull(status.job());
        while (job.phase() == Phase.CHECKING) {
            progress.pause(activity);
            job = current(name, job);
        }
        if (job.phase() == Phase.REFUSED || job.phase() == Phase.STUCK) {
            throw new IOException(name + " refuses " + fileOf(name).path() + ": " + job.message());
        }
        if (job.phase() == Phase.PREPARED) {
            cluster.cancel(name, job.id());
        }
        while (job.phase() == Phase.PREPARED) {
            progress.pause(activity);
            job = current(name, job);
        }
    }

    private UpgradeStatus status(String node) throws IOException {
        try {
            return cluster.status(node);
        } catch (Refusal e) {
            throw e;
        } catch (IOException e) {
            throw new IOException(node + " does not answer: " + Failures.text(e));
        }
    }

    private boolean isThere(String node, UpgradeStatus status) {
        boolean hasPackage = status.installed().equals(fileOf(node).sha256());
        return request.rollback() ? !hasPackage : hasPackage && !request.containerd();
    }

    private void take(Node node, String label) throws IOException {
        UpgradeStatus status = progress.await(longestRestart, () -> idleOrOurs(node.name()));
        if (!status.busy() && isThere(node.name(), status)) {
            progress.say(label + (request.rollback() ? "does not have this package" : "has this package already"));
        } else {
            if (!status.busy()) {
                awaitWell(node);
                progress.say(label + (request.rollback() ? "going back" : "sending the package"));
                status = cluster.begin(
                        node.name(),
                        requestFor(node.name()),
                        fileOf(node.name()).path());
            }
            follow(node, Objects.requireNonNull(status.job()), label);
        }
        done.add(node.name());
        awaitWell(node);
    }

    private UpgradeStatus idleOrOurs(String node) throws IOException {
        UpgradeStatus status = status(node);
        Job job = status.job();
        if (job != null && status.busy() && !job.order().isSameWork(requestFor(node))) {
            if (job.phase() == Phase.PREPARED) {
                cluster.cancel(node, job.id()); // its command was probably interrupted
            }
            throw new IOException(node + " has another upgrade in progress");
        }
        return status;
    }

    /**
     * Waits until the cluster is healthy. A rollback skips this, because it may be the cure for an unhealthy cluster.
     */
    private void awaitWell(Node node) throws IOException {
        if (!request.rollback()) {
            progress.await(stepTimeout, () -> {
                requireWell(node);
                return true;
            });
        }
    }

    private void requireWell(Node node) throws IOException {
        List<String> names = new ArrayList<>(done);
        names.add(node.name());
        health.requireWell(names);
    }

    private void follow(Node node, Job begun, String label) throws IOException {
        Job job = begun;
        String said = "";
        boolean hasProceeded = false;
        while (!job.phase().isFinal()) {
            if (job.phase() == Phase.PREPARED && !hasProceeded) {
                proceed(node, job);
                hasProceeded = true;
            }
            String activity = activity(job.phase());
            if (!activity.equals(said)) {
                progress.say(label + activity);
                said = activity;
            }
            progress.pause(label + activity);
            job = current(node.name(), begun);
        }
        switch (job.phase()) {
            case DONE -> progress.say(label + "ready");
            case REFUSED -> throw new IOException(job.message() + "\nThe node was not changed.");
            case RETURNED ->
                throw new IOException(job.message() + "\nThe node has gone back to its program before, and is ready.");
            default -> throw new IOException(job.message() + '\n' + seeLog(node.name()));
        }
    }

    private static String activity(Phase phase) {
        return switch (phase) {
            case CHECKING -> "checking the package, and saving the present program";
            case PREPARED, INSTALLING -> "installing and restarting";
            case STARTING, FINISHING, DONE -> "started";
            case RETURNING, RETURNED, REFUSED, STUCK -> "has failed, and goes back";
        };
    }

    private Job current(String node, Job begun) throws IOException {
        Job job;
        try {
            job = progress.await(longestRestart, () -> status(node)).job();
        } catch (Refusal e) {
            throw e;
        } catch (IOException e) {
            throw new IOException(Failures.text(e) + '\n' + seeLog(node));
        }
        if (job == null || !job.id().equals(begun.id())) {
            throw new IOException("another command has begun an upgrade of this node");
        }
        return job;
    }

    /** The preparation takes its time, so the cluster is checked right before the restart. */
    private void proceed(Node node, Job job) throws IOException {
        try {
            progress.await(stepTimeout, () -> {
                if (!request.rollback()) {
                    requireWell(node);
                }
                if (node.isControl()) {
                    health.requireSpare(node.name());
                }
                return true;
            });
        } catch (IOException unwell) {
            try {
                cluster.cancel(node.name(), job.id());
            } catch (IOException e) {
                progress.say("cannot tell " + node.name() + " to stop waiting: " + Failures.text(e));
            }
            throw new IOException(Failures.text(unwell) + ".\nThe node was not changed.");
        }
        cluster.proceed(node.name(), job.id());
    }

    private static String seeLog(String node) {
        return "On " + node + ", journalctl -u troupe-upgrade -u troupe says more.";
    }

    private String advice() {
        String again = "Repeat the command to continue.";
        if (request.rollback() || done.isEmpty()) {
            return "Later nodes were not changed. " + again;
        }
        return "These nodes have the package: " + String.join(", ", done) + ". " + again
                + " To go back: troupe upgrade rollback " + PackageChoice.paths(files);
    }
}
