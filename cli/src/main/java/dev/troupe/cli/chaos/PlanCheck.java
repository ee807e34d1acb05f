package dev.troupe.cli.chaos;

import dev.troupe.cli.chaos.PlannedFault.PodTarget;
import dev.troupe.cli.local.ClusterState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds what is wrong with a plan before anything is broken. */
final class PlanCheck {
    private final ChaosPlan plan;
    private final ClusterFacts cluster;
    private final DamageLimits limits;
    private final List<String> problems = new ArrayList<>();

    private PlanCheck(ChaosPlan plan, ClusterFacts cluster, boolean isForced) {
        this.plan = plan;
        this.cluster = cluster;
        this.limits = new DamageLimits(plan.nodes(), plan.pods(), cluster.controlNodes(), isForced);
    }

    /** All problems, each with the place in the plan; empty if the plan can run. */
    static List<String> problems(ChaosPlan plan, ClusterFacts cluster, boolean isForced) {
        PlanCheck check = new PlanCheck(plan, cluster, isForced);
        if (!cluster.down().isEmpty() && !isForced) {
            check.problems.add("not Ready: " + String.join(", ", cluster.down())
                    + "; the plan would begin in a cluster that does not work; " + DamageLimits.FORCE);
        }
        check.problems.addAll(cluster.wrongSelectors());
        plan.faults().forEach(check::check);
        return List.copyOf(check.problems);
    }

    private void check(PlannedFault fault) {
        int before = problems.size();
        fault.pods().ifPresent(target -> checkPods(fault, target));
        checkHosts(fault);
        if (problems.size() == before) {
            checkDamage(fault);
        }
    }

    private void add(PlannedFault fault, String problem) {
        problems.add(fault.place() + ": " + problem);
    }

    private void checkPods(PlannedFault fault, PodTarget target) {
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
        if (fault.action() == FaultAction.KILL_CONTAINERS && !cluster.hasContainers()) {
            add(fault, "this cluster simulates its containers");
        }
    }

    private void checkHosts(PlannedFault fault) {
        if (!fault.node().isEmpty() && !cluster.nodes().contains(fault.node())) {
            add(fault, "there is no node " + fault.node() + "; there are " + String.join(", ", cluster.nodes()));
        }
        Set<String> others = new HashSet<>(cluster.nodes());
        if (cluster.hasDatabaseHost()) {
            others.add(ClusterState.DATABASE_HOST);
        }
        others.remove(fault.node());
        fault.from().stream()
                .filter(other -> !others.contains(other))
                .forEach(other -> add(fault, "there is no link between " + fault.node() + " and " + other));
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

    private void checkDisk(PlannedFault fault) {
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
    private void checkDamage(PlannedFault fault) {
        int index = plan.faults().indexOf(fault);
        List<PlannedFault> together = plan.faults().stream()
                .filter(other -> other.isThereWhen(fault))
                .filter(other -> !other.at().equals(fault.at()) || plan.faults().indexOf(other) <= index)
                .toList();
        for (PlannedFault other : together) {
            boolean isSame = !fault.node().isEmpty() && fault.node().equals(other.node());
            if (isSame && other != fault) {
                add(fault, fault.node() + " is still broken by " + other.place());
            }
        }
        limits.exceeded(together, Set.of()).ifPresent(why -> add(fault, why));
    }
}
