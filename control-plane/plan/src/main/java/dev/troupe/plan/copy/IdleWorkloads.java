package dev.troupe.plan.copy;

import dev.troupe.api.Resources;
import dev.troupe.api.view.WorkloadReadiness;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The ReplicaSets and Deployments of a copy whose controllers have nothing to do. Most workloads of a cluster stay so during a plan.
 * Controllers keep no state that they cannot observe again, so these need to start only at the first change that concerns them.
 */
final class IdleWorkloads {
    private static final List<String> DEPENDENTS = List.of(Resources.PODS, Resources.REPLICA_SETS);

    /** By uid. */
    private final Map<String, StoredObject> idle = new LinkedHashMap<>();

    /** The uids of workloads that have work to do, but whose controllers never start. */
    private final Set<String> held = new HashSet<>();

    private final Consumer<StoredObject> start;

    /**
     * @param holdsRollouts tells the namespaces in which a workload that is not idle is held
     * @param start starts the controller of a workload when an object that it controls or may adopt has changed
     */
    IdleWorkloads(ChangeFeed feed, Predicate<String> holdsRollouts, Consumer<StoredObject> start) {
        this.start = start;
        Map<String, List<StoredObject>> byController = new HashMap<>();
        Set<String> namespacesWithOrphans = new HashSet<>();
        for (String resource : DEPENDENTS) {
            for (StoredObject object : feed.list(FeedFilter.of(resource)).objects()) {
                String controller = object.header().controllerUid();
                byController.computeIfAbsent(controller, _ -> new ArrayList<>()).add(object);
                if (controller.isEmpty()) {
                    namespacesWithOrphans.add(object.key().namespace());
                }
            }
            feed.subscribe(FeedFilter.of(resource), feed.head(), this::dependentChanged);
        }
        for (String resource : List.of(Resources.REPLICA_SETS, Resources.DEPLOYMENTS)) {
            for (StoredObject workload : feed.list(FeedFilter.of(resource)).objects()) {
                String uid = workload.header().uid();
                if (!namespacesWithOrphans.contains(workload.key().namespace())
                        && isIdle(workload, byController.getOrDefault(uid, List.of()))) {
                    idle.put(uid, workload);
                } else if (holdsRollouts.test(workload.key().namespace())) {
                    held.add(uid);
                }
            }
        }
    }

    /** The status alone is not enough, because the cluster's controller may be behind. */
    private boolean isIdle(StoredObject workload, List<StoredObject> dependents) {
        WorkloadReadiness readiness = readiness(workload);
        long observed = workload.view().at("/status/observedGeneration").asLong();
        if (workload.header().terminating()
                || observed != workload.metadata().generation()
                || readiness.rolloutProblem().isPresent()) {
            return false;
        }
        if (workload.key().resource().equals(Resources.REPLICA_SETS)) {
            return dependents.size() == readiness.wanted()
                    && dependents.stream().allMatch(pod -> WorkloadReadiness.isServing(pod.asPod()));
        }
        return dependents.stream().allMatch(set -> idle.containsKey(set.header().uid()))
                && dependents.stream().mapToInt(set -> readiness(set).wanted()).sum() == readiness.wanted();
    }

    private static WorkloadReadiness readiness(StoredObject workload) {
        return new WorkloadReadiness(workload.kind(), workload.view());
    }

    /** Whether a workload is held, or this is the state in which it is idle. Any other state ends that, and the caller must start its controller. */
    synchronized boolean staysIdle(StoredObject object) {
        String uid = object.header().uid();
        if (held.contains(uid) || object.equals(idle.get(uid))) {
            return true;
        }
        idle.remove(uid);
        return false;
    }

    private synchronized void dependentChanged(Change change) {
        wakeOwners(change.object());
        if (change.previous() instanceof StoredObject previous) {
            wakeOwners(previous);
        }
    }

    private void wakeOwners(StoredObject dependent) {
        String controller = dependent.header().controllerUid();
        if (controller.isEmpty()) {
            idle.values().stream()
                    .filter(workload ->
                            workload.key().namespace().equals(dependent.key().namespace()))
                    .toList()
                    .forEach(this::wake);
        } else if (idle.get(controller) instanceof StoredObject owner) {
            wake(owner);
        }
    }

    private void wake(StoredObject workload) {
        idle.remove(workload.header().uid());
        start.accept(workload);
    }
}
