package dev.troupe.plan.report;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.simulation.FindingType;
import java.util.List;

/** Finds the workloads that do not get the pods that they ask for, by the status that their controllers have written. */
final class Rollouts {
    private static final List<String> RESOURCES = List.of(
            Resources.DEPLOYMENTS,
            Resources.STATEFUL_SETS,
            Resources.DAEMON_SETS,
            Resources.REPLICA_SETS,
            Resources.REPLICATION_CONTROLLERS);

    private Rollouts() {}

    /** @param toUpdate how many pods the controller updates by itself */
    private record Progress(int desired, int toUpdate, int updated, int available) {
        static Progress of(StoredObject workload) {
            JsonNode spec = workload.view().path("spec");
            JsonNode status = workload.view().path("status");
            boolean isDaemon = workload.key().resource().equals(Resources.DAEMON_SETS);
            int desired = (isDaemon ? status.path("desiredNumberScheduled") : spec.path("replicas")).asInt();
            boolean rolls = spec.has("strategy")
                    || spec.at("/updateStrategy/type").asText().equals("RollingUpdate");
            return new Progress(
                    desired,
                    rolls
                            ? desired
                                    - spec.at("/updateStrategy/rollingUpdate/partition")
                                            .asInt()
                            : 0,
                    status.path(isDaemon ? "updatedNumberScheduled" : "updatedReplicas")
                            .asInt(),
                    status.path(isDaemon ? "numberAvailable" : "availableReplicas")
                            .asInt());
        }
    }

    static void addTo(PlanReporter report, StateComparison comparison) {
        for (String resource : RESOURCES) {
            for (StoredObject workload : comparison.after().of(resource)) {
                if (Workloads.controller(workload)
                        .filter(owner -> owner.kind().equals("Deployment"))
                        .isEmpty()) {
                    add(report, comparison, workload);
                }
            }
        }
        for (StoredObject job : comparison.after().of(Resources.JOBS)) {
            StoredObject old = comparison.before().objects().get(job.key());
            if (Conditions.isTrue(job.view(), "Failed") && (old == null || !Conditions.isTrue(old.view(), "Failed"))) {
                String message = Json.text(Conditions.find(job.view(), "Failed"), "message");
                report.add(FindingType.FAILED_JOB, comparison.workloads().itself(job), message);
            }
        }
    }

    private static void add(PlanReporter report, StateComparison comparison, StoredObject workload) {
        StoredObject old = comparison.before().objects().get(workload.key());
        Progress progress = Progress.of(workload);
        FindingSubject subject = comparison.workloads().itself(workload);
        String available = progress.available() + " of " + progress.desired() + " pods available";
        boolean isShort = progress.available() < progress.desired();
        if (old == null || old.metadata().generation() != workload.metadata().generation()) {
            if (workload.view().at("/spec/paused").asBoolean()) {
                report.add(FindingType.WARNING, subject, "is paused, so its pods are not updated");
            } else if (isShort || progress.updated() < progress.toUpdate()) {
                String updated = progress.toUpdate() > 0 ? ", " + progress.updated() + " with the new template" : "";
                report.add(FindingType.STUCK_ROLLOUT, subject, "stops with " + available + updated);
            }
        } else if (isShort
                && progress.available() < Progress.of(old).available()
                && !workload.key().resource().equals(Resources.DAEMON_SETS)) { // it cannot have a pod on a lost node
            report.add(FindingType.UNAVAILABLE, subject, "is left with " + available);
        }
    }
}
