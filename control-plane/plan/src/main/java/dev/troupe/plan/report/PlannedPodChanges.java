package dev.troupe.plan.report;

import dev.troupe.api.Kinds;
import dev.troupe.api.Resources;
import dev.troupe.plan.copy.AssumedAgents;
import dev.troupe.plan.copy.CopyState;
import dev.troupe.plan.copy.Incidents;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.PodPhases;
import dev.troupe.protocol.simulation.FindingType;
import dev.troupe.protocol.simulation.PlanReport.StoppedPod;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The pods that start and stop, by workload. One that stops and one that starts in its place are a restart. */
final class PlannedPodChanges {
    private final StateComparison comparison;
    private final Workloads workloads;
    private final Map<Group, Pods> groups = new LinkedHashMap<>();

    /** @param uid tells hidden workloads apart; empty for others */
    private record Group(@Nullable FindingSubject subject, String uid) {}

    /** @param restarted pods that stay, and get other images */
    private record Pods(List<StoredObject> started, List<StoredObject> stopped, List<StoredObject> restarted) {}

    PlannedPodChanges(StateComparison comparison) {
        this.comparison = comparison;
        this.workloads = comparison.workloads();
    }

    void addTo(PlanReporter report, Incidents incidents) {
        Map<String, StoredObject> before = running(comparison.before());
        Map<String, StoredObject> after = running(comparison.after());
        before.forEach((uid, pod) -> {
            StoredObject later = after.get(uid);
            if (later == null) {
                podsOf(pod).stopped().add(pod);
                addStop(report, pod, incidents.preemptions().get(uid));
            } else if (later.revision() != pod.revision()
                    && !AssumedAgents.images(later).equals(AssumedAgents.images(pod))) {
                podsOf(pod).restarted().add(pod);
            }
        });
        after.forEach((uid, pod) -> {
            if (!before.containsKey(uid) && pod.asPod().status().isReady()) {
                podsOf(pod).started().add(pod);
            }
        });
        groups.forEach((group, pods) -> addWorkload(report, group, pods));
    }

    /** By uid. */
    private static Map<String, StoredObject> running(CopyState state) {
        Map<String, StoredObject> running = new LinkedHashMap<>();
        for (StoredObject pod : state.of(Resources.PODS)) {
            String node = pod.header().nodeName();
            if (!node.isEmpty()
                    && !state.lostNodes().contains(node)
                    && !pod.header().terminating()
                    && !state.waiting().containsKey(pod.key())
                    && !PodPhases.finished(pod)) {
                running.put(pod.header().uid(), pod);
            }
        }
        return running;
    }

    private Pods podsOf(StoredObject pod) {
        FindingSubject subject = workloads.of(pod);
        Group group = new Group(
                subject,
                subject == null ? workloads.chain(pod).getLast().header().uid() : "");
        return groups.computeIfAbsent(group, _ -> new Pods(new ArrayList<>(), new ArrayList<>(), new ArrayList<>()));
    }

    /** @param preemptor the uid of the pod that has taken its place; null if none has */
    private void addStop(PlanReporter report, StoredObject pod, @Nullable String preemptor) {
        FindingSubject subject = workloads.of(pod);
        if (preemptor != null) {
            String by = workloads
                    .find(preemptor)
                    .map(workloads::of)
                    .map(FindingSubject::toString)
                    .orElse("a pod");
            report.addPod(FindingType.PREEMPTED, subject, "makes room for " + by + ", which has a higher priority");
        }
        List<StoredObject> chain = workloads.chain(pod);
        if (Workloads.controller(pod).isEmpty()) {
            report.add(FindingType.NOT_REPLACED, subject, "stops, and has no controller that replaces it");
        } else if (chain.size() > 1 && Kinds.builtIn().find(chain.get(1).key().resource()) == null) {
            report.addPod(FindingType.NOT_SIMULATED, subject, "stops, and only its operator can replace it");
        }
    }

    private void addWorkload(PlanReporter report, Group group, Pods pods) {
        List<StoppedPod> stops = Stream.concat(pods.stopped().stream(), pods.restarted().stream())
                .filter(pod -> workloads.isReadable(pod.key()))
                .map(pod -> new StoppedPod(pod.key().name(), pod.header().nodeName()))
                .toList();
        // The names of new pods are random.
        Map<String, Integer> starts = new TreeMap<>();
        Stream.concat(pods.started().stream(), pods.restarted().stream())
                .filter(pod -> workloads.isReadable(pod.key()))
                .forEach(pod -> starts.merge(pod.header().nodeName(), 1, Integer::sum));
        int replaced = Math.min(pods.started().size(), pods.stopped().size());
        report.workload(
                group.subject(),
                replaced + pods.restarted().size(),
                pods.started().size() - replaced,
                pods.stopped().size() - replaced,
                stops,
                starts);
    }
}
