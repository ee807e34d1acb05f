package dev.troupe.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.plan.copy.ClusterCopy;
import dev.troupe.plan.report.FindingSubject;
import dev.troupe.plan.report.PlanReporter;
import dev.troupe.plan.report.Workloads;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.protocol.pod.MirrorPods;
import dev.troupe.protocol.pod.PodPhases;
import dev.troupe.protocol.simulation.FindingType;
import dev.troupe.protocol.volume.operation.LocalClaim;
import dev.troupe.protocol.volume.operation.VolumeOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Does to a copy what {@code kubectl drain --ignore-daemonsets --force --delete-emptydir-data} does. */
final class DrainStep {
    private static final String MANAGER = "kubectl";
    private static final Duration RETRY = Duration.ofSeconds(5);

    private final List<String> nodes;
    private final CallerRights rights;
    private final List<StoredObject> evicted = new ArrayList<>();
    private final Map<StoredObject, ApiException> blocked = new LinkedHashMap<>();
    private final Map<StoredObject, List<VolumeNote>> moves = new LinkedHashMap<>();

    private record VolumeNote(FindingType type, String text) {}

    DrainStep(List<String> nodes, CallerRights rights) {
        this.nodes = nodes;
        this.rights = rights;
    }

    /** @throws ApiException 403, which names no pod, or 404 */
    void authorize(ChangeFeed feed) {
        for (String node : nodes) {
            ResourceKey key = ResourceKey.clusterScoped(Resources.NODES, node);
            rights.require("patch", key);
            if (feed.find(key).isEmpty()) {
                throw ApiException.notFound(key);
            }
            long forbidden = pods(feed, node).stream()
                    .filter(pod -> !rights.mayEvict(pod.key()))
                    .count();
            if (forbidden > 0) {
                throw ApiException.forbidden(
                        key,
                        "User \"" + rights.caller().user() + "\" cannot create resource \"pods/eviction\" for "
                                + forbidden + " of its pods");
            }
        }
    }

    private static List<StoredObject> pods(ChangeFeed feed, String node) {
        return feed.list(FeedFilter.of(Resources.PODS).onNode(node)).objects().stream()
                .filter(pod -> !MirrorPods.is(pod))
                .filter(pod -> Workloads.controller(pod)
                        .filter(owner -> owner.kind().equals("DaemonSet"))
                        .isEmpty())
                .toList();
    }

    /** Cordons all nodes, and then empties one after the other. */
    void run(ClusterCopy copy, PlanReporter report) {
        authorize(copy.feed()); // the objects may have brought further pods
        ObjectNode cordon = Json.object();
        cordon.putObject("spec").put("unschedulable", true);
        for (String node : nodes) {
            CompletableFuture<WriteResponse> written = copy.write(new WriteRequest.Patch(
                    ResourceKey.clusterScoped(Resources.NODES, node),
                    "",
                    WriteRequest.PatchType.MERGE,
                    Json.write(cordon),
                    rights.options(MANAGER, false, copy.now())));
            if (written.isCompletedExceptionally()) {
                String message = ObjectWriter.refusal(written.exceptionNow()).text();
                report.add(FindingType.DRAIN_BLOCKED, new FindingSubject("Node", "", node), message);
                return;
            }
        }
        nodes.forEach(node -> empty(copy, node));
    }

    /** Tries again as long as anything happens that may help. */
    private void empty(ClusterCopy copy, String node) {
        List<StoredObject> left = pods(copy.feed(), node);
        Map<StoredObject, ApiException> refused = new LinkedHashMap<>();
        do {
            refused.clear();
            left.forEach(pod -> evict(copy, pod).ifPresent(refusal -> refused.put(pod, refusal)));
            left = List.copyOf(refused.keySet());
            copy.pass(left.isEmpty() ? RETRY : Collections.max(List.of(RETRY, copy.quietFor())));
        } while (!left.isEmpty() && copy.quietFor().compareTo(ClusterCopy.QUIET.multipliedBy(2)) < 0);
        blocked.putAll(refused);
    }

    private Optional<ApiException> evict(ClusterCopy copy, StoredObject pod) {
        if (copy.feed()
                .find(pod.key())
                .filter(now -> now.header().uid().equals(pod.header().uid()))
                .isEmpty()) {
            return Optional.empty();
        }
        ObjectNode eviction = Json.object().put("apiVersion", "policy/v1").put("kind", "Eviction");
        eviction.putObject("metadata")
                .put("name", pod.key().name())
                .put("namespace", pod.key().namespace());
        CompletableFuture<WriteResponse> written = copy.write(
                new WriteRequest.Update(pod.key(), "eviction", eviction, rights.options(MANAGER, false, copy.now())));
        if (written.isCompletedExceptionally()) {
            return Optional.of(ObjectWriter.refusal(written.exceptionNow()));
        }
        evicted.add(pod);
        moves.put(pod, moves(copy.feed(), pod));
        return Optional.empty();
    }

    /** Says which volumes leave with the pod, or why they cannot. */
    private static List<VolumeNote> moves(ChangeFeed feed, StoredObject pod) {
        List<VolumeNote> notes = new ArrayList<>();
        for (VolumeOperation move : VolumeOperation.in(feed, pod.key().namespace())) {
            if (!move.drainedNode().equals(pod.header().nodeName())) {
                continue;
            }
            for (LocalClaim claim : LocalClaim.ofPod(feed, pod)) {
                String volume = "the volume of the claim " + claim.claim().key().name();
                if (!move.isFinished() && move.volumes().contains(claim.volumeName())) {
                    notes.add(new VolumeNote(FindingType.VOLUME_MOVES, "takes " + volume + " to " + move.target()));
                } else if (move.phase() == VolumeOperation.Phase.FAILED
                        && move.claim().equals(claim.claim().key())) {
                    notes.add(new VolumeNote(FindingType.WARNING, "cannot move " + volume + ": " + move.message()));
                }
            }
        }
        return notes;
    }

    void addTo(PlanReporter report, Workloads workloads) {
        blocked.forEach((pod, refusal) -> {
            boolean namesBudget = !refusal.causes().isEmpty()
                    && rights.mayList(
                            Resources.POD_DISRUPTION_BUDGETS, pod.key().namespace());
            String message = namesBudget ? refusal.causes().getFirst().message() : refusal.text();
            report.addPod(FindingType.DRAIN_BLOCKED, workloads.of(pod), message);
        });
        moves.forEach(
                (pod, notes) -> notes.forEach(note -> report.addPod(note.type(), workloads.of(pod), note.text())));
        for (StoredObject pod : evicted) {
            if (!PodPhases.finished(pod)
                    && pod.asPod().spec().volumes().stream()
                            .anyMatch(volume -> volume.type().equals("emptyDir"))) {
                report.addPod(FindingType.DATA_LOST, workloads.of(pod), "loses the files in its emptyDir volumes");
            }
        }
    }
}
