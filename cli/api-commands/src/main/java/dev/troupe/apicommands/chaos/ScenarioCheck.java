package dev.troupe.apicommands.chaos;

import dev.troupe.apicommands.access.ClusterDirectory;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds what is wrong with a scenario before anything is broken. */
final class ScenarioCheck {
    private final ClusterFacts cluster;
    private final DamageLimits limits;
    private final List<String> problems = new ArrayList<>();

    private ScenarioCheck(ClusterFacts cluster, DamageLimits limits) {
        this.cluster = cluster;
        this.limits = limits;
    }

    /** All problems of the listed faults, each with the place in the scenario; empty if they can run. */
    static List<String> problems(ChaosScenario scenario, ClusterFacts cluster, boolean isForced) {
        ScenarioCheck check = new ScenarioCheck(
                cluster, new DamageLimits(scenario.nodes(), scenario.pods(), cluster.controlNodes(), isForced));
        if (!cluster.down().isEmpty() && !isForced) {
            check.problems.add("not Ready: " + String.join(", ", cluster.down())
                    + "; the scenario would begin in a cluster that does not work; " + DamageLimits.FORCE);
        }
        scenario.faults().forEach(fault -> check.check(fault, scenario.faults()));
        return List.copyOf(check.problems);
    }

    /** The problems that a fault would have without any other. */
    static List<String> alone(ScheduledFault fault, ClusterFacts cluster, DamageLimits limits) {
        ScenarioCheck check = new ScenarioCheck(cluster, limits);
        check.check(fault, List.of(fault));
        return List.copyOf(check.problems);
    }

    private void check(ScheduledFault fault, List<ScheduledFault> all) {
        int before = problems.size();
        fault.pods().ifPresent(target -> checkPods(fault, target));
        checkHosts(fault);
        if (problems.size() == before) {
            checkDamage(fault, all);
        }
    }

    private void add(ScheduledFault fault, String problem) {
        problems.add(fault.place() + ": " + problem);
    }

    private void checkPods(ScheduledFault fault, FaultTarget.Pods target) {
        int found = cluster.pods().getOrDefault(target, target.count());
        if (!cluster.namespaces().contains(target.namespace())) {
            add(fault, "there is no namespace " + target.namespace());
        } else if (found < target.count()) {
            add(
                    fault,
                    "only " + found + " pods in " + target.namespace()
                            + (target.selector().isEmpty() ? "" : " with " + target.selector())
                            + " are Ready and have a controller that replaces them, not " + target.count());
        }
        if (fault.action().needsContainers() && !cluster.hasContainers()) {
            add(fault, "this cluster simulates its containers");
        }
    }

    private void checkHosts(ScheduledFault fault) {
        if (!fault.node().isEmpty() && !cluster.nodes().contains(fault.node())) {
            add(fault, "there is no node " + fault.node() + "; there are " + String.join(", ", cluster.nodes()));
        }
        Set<String> others = new HashSet<>(cluster.nodes());
        if (cluster.hasDatabaseHost()) {
            others.add(ClusterDirectory.DATABASE_HOST);
        }
        others.remove(fault.node());
        fault.details().from().stream()
                .filter(other -> !others.contains(other))
                .forEach(other ->
                        add(fault, "there is no link between " + fault.target().text() + " and " + other));
        if (fault.action() == FaultAction.DELAY_NODE && !cluster.canDelay()) {
            add(fault, "this machine's kernel cannot delay packets (sch_netem is missing)");
        }
        boolean isOnDatabase =
                fault.action() == FaultAction.STOP_DATABASE || fault.action() == FaultAction.KILL_DATABASE;
        if (isOnDatabase && !cluster.hasDatabaseHost() && cluster.nodes().size() == 1) {
            add(fault, "this cluster has no database on a host of its own");
        } else if (isOnDatabase && !limits.isForced()) {
            add(fault, "without the database nobody can write; " + DamageLimits.FORCE);
        }
        if (fault.action() == FaultAction.FILL_DISK) {
            checkDisk(fault);
        }
    }

    private void checkDisk(ScheduledFault fault) {
        cluster.diskSharedWith()
                .ifPresent(folder -> add(
                        fault,
                        "this machine itself needs the file system with the cluster's data, which also contains "
                                + folder + "; create the cluster in a file system of its own"));
        if (!limits.isForced()) {
            add(fault, "without space nobody can write; " + DamageLimits.FORCE);
        }
    }

    /** With all that begins before it and is not repaired yet. Of several at the same time, the last is too much. */
    private void checkDamage(ScheduledFault fault, List<ScheduledFault> all) {
        int index = all.indexOf(fault);
        List<ScheduledFault> together = all.stream()
                .filter(other -> other.isThereWhen(fault))
                .filter(other -> !other.at().equals(fault.at()) || all.indexOf(other) <= index)
                .toList();
        for (ScheduledFault other : together) {
            boolean isSame = !fault.node().isEmpty() && fault.node().equals(other.node());
            if (isSame && other != fault) {
                add(fault, fault.node() + " is still broken by " + other.place());
            }
        }
        limits.exceeded(together, Set.of()).ifPresent(why -> add(fault, why));
    }
}
