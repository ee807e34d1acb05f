package dev.troupe.workload.guard.plan;

import dev.troupe.api.Resources;
import dev.troupe.api.view.NodeView;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.PodPhases;
import dev.troupe.workload.plan.Templates;
import dev.troupe.workload.revision.plan.Revision;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * A workload with its pods, at one moment.
 *
 * @param neighbourLost since when a node with pods of the namespace is away, or back; the latest such time
 */
public record GuardScene(GuardedWorkload workload, List<GuardPod> pods, Optional<Instant> neighbourLost) {
    /** How long the pods of a node that has come back may take to recover. */
    private static final Duration RECOVERY = Duration.ofSeconds(30);

    private static final String REVISION_LABEL = "controller-revision-hash";

    public static GuardScene read(ChangeFeed feed, GuardedWorkload workload, Instant now) {
        FeedFilter pods =
                FeedFilter.of(Resources.PODS).inNamespace(workload.key().namespace());
        Map<String, NodeView> troubled = new HashMap<>();
        Set<String> well = new HashSet<>();
        for (StoredObject node : feed.list(FeedFilter.of(Resources.NODES)).objects()) {
            if (isWell(node.asNode(), now)) {
                well.add(node.key().name());
            } else {
                troubled.put(node.key().name(), node.asNode());
            }
        }
        List<GuardPod> own = new ArrayList<>();
        templates(feed, workload, pods, (pod, template) -> {
            String node = pod.header().nodeName();
            if (!PodPhases.finished(pod)) {
                own.add(new GuardPod(pod, template, node.isEmpty() ? !troubled.isEmpty() : !well.contains(node)));
            }
        });
        Optional<Instant> lost = troubled.entrySet().stream()
                .filter(node -> !feed.list(pods.onNode(node.getKey())).objects().isEmpty())
                .map(node -> node.getValue().status().condition("Ready").lastTransitionTime())
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder());
        return new GuardScene(workload, own, lost);
    }

    private static boolean isWell(NodeView node, Instant now) {
        Instant since = node.status().condition("Ready").lastTransitionTime();
        return node.status().isReady()
                && (since == null || Duration.between(since, now).abs().compareTo(RECOVERY) > 0)
                && Stream.of("DiskPressure", "MemoryPressure", "PIDPressure", "NetworkUnavailable")
                        .noneMatch(type -> node.status().condition(type).isTrue());
    }

    /** Finds each pod of the workload, and the hash of its template. */
    private static void templates(
            ChangeFeed feed, GuardedWorkload workload, FeedFilter pods, BiConsumer<StoredObject, String> each) {
        String namespace = workload.key().namespace();
        if (workload.key().resource().equals(Resources.DEPLOYMENTS)) {
            for (StoredObject set :
                    owned(feed, FeedFilter.of(Resources.REPLICA_SETS).inNamespace(namespace), workload.object())) {
                List<StoredObject> own = owned(feed, pods, set);
                String hash = own.isEmpty() ? "" : new GuardedWorkload(set).templateHash();
                own.forEach(pod -> each.accept(pod, hash));
            }
            return;
        }
        Map<String, String> hashes = new HashMap<>();
        for (StoredObject object :
                owned(feed, FeedFilter.of(Resources.CONTROLLER_REVISIONS).inNamespace(namespace), workload.object())) {
            Revision revision = Revision.of(object);
            // The pods of a StatefulSet have the revision's name as their label.
            hashes.put(
                    revision.labels().getOrDefault(REVISION_LABEL, revision.name()),
                    Templates.hash(revision.template(), 0));
        }
        owned(feed, pods, workload.object())
                .forEach(pod -> each.accept(
                        pod, hashes.getOrDefault(pod.header().labels().get(REVISION_LABEL), "")));
    }

    private static List<StoredObject> owned(ChangeFeed feed, FeedFilter kind, StoredObject owner) {
        return feed.list(kind.ofControllerOrNone(owner.header().uid())
                        .matching(object -> !object.header().controllerUid().isEmpty()))
                .objects();
    }

    /** Whether at least half of the pods of a template have had trouble lately. */
    public boolean isSick(String template, Duration within, Instant now) {
        List<GuardPod> old = pods.stream()
                .filter(pod -> pod.template().equals(template) && pod.counts())
                .toList();
        long troubled =
                old.stream().filter(pod -> pod.wasInTrouble(within, now)).count();
        return troubled > 0 && troubled * 2 >= old.size();
    }

    /** Whether any pod of a template stays. */
    public boolean has(String template) {
        return pods.stream().anyMatch(pod -> pod.template().equals(template) && pod.counts());
    }
}
