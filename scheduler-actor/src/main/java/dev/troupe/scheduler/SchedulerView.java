package dev.troupe.scheduler;

import dev.troupe.api.Resources;
import dev.troupe.placement.ClusterEvent;
import dev.troupe.placement.DisruptionBudgets;
import dev.troupe.placement.MoveReservations;
import dev.troupe.placement.NodeTable;
import dev.troupe.placement.Nominations;
import dev.troupe.placement.PodInfo;
import dev.troupe.placement.ScalarResourceIndex;
import dev.troupe.placement.SchedulingQueue;
import dev.troupe.placement.VolumeTable;
import dev.troupe.placement.device.DeviceTable;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.PodPhases;
import dev.troupe.protocol.volume.PodClaims;
import dev.troupe.protocol.volume.binding.Claim;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The scheduler's view of the cluster. Each change updates the tables, and wakes the pods that it may help. For one thread. */
final class SchedulerView {
    /** The resources to follow. */
    static final List<String> RESOURCES = Stream.of(
                    List.of(Resources.NAMESPACES, Resources.NODES, Resources.PODS, Resources.POD_DISRUPTION_BUDGETS),
                    List.of(Resources.VOLUME_OPERATIONS),
                    VolumeTable.RESOURCES,
                    DeviceTable.RESOURCES)
            .flatMap(List::stream)
            .toList();

    private static final Logger LOG = LoggerFactory.getLogger(SchedulerView.class);

    private final SchedulerSettings settings;
    private final InstantSource clock;
    private final ScalarResourceIndex scalarNames = new ScalarResourceIndex();
    private final NodeTable nodes = new NodeTable(scalarNames);
    private final Nominations nominations = new Nominations(nodes);
    private final DisruptionBudgets budgets = new DisruptionBudgets();
    private final MoveReservations moves = new MoveReservations(scalarNames);
    private final SchedulingQueue queue;
    private boolean areMovesStale;

    SchedulerView(SchedulerSettings settings, InstantSource clock) {
        this.settings = settings;
        this.clock = clock;
        this.queue = new SchedulingQueue(settings.backOff(), settings.longestParking());
    }

    NodeTable nodes() {
        return nodes;
    }

    Nominations nominations() {
        return nominations;
    }

    MoveReservations moves() {
        return moves;
    }

    /** Updates the reservations if an operation or a pod with claims has changed, or if one of them may have expired. */
    void updateMoves(ChangeFeed feed, boolean hasTimePassed) {
        try {
            if ((areMovesStale || (hasTimePassed && !moves.isEmpty())) && moves.update(feed, clock.instant())) {
                queue.happened(EnumSet.of(ClusterEvent.POD_GONE), clock.instant());
            }
        } catch (RuntimeException e) {
            LOG.warn("cannot update the reservations for volumes that move", e);
        }
        areMovesStale = false;
    }

    DisruptionBudgets budgets() {
        return budgets;
    }

    SchedulingQueue queue() {
        return queue;
    }

    /** The claims that get their volumes after the selection of a node. */
    List<Claim> waitingClaims(PodInfo pod) {
        return pod.claims().stream()
                .map(nodes.volumes()::claim)
                .filter(Objects::nonNull)
                .filter(nodes.volumes()::isWaiting)
                .toList();
    }

    void changed(Change change) {
        switch (change.object().key().resource()) {
            case Resources.NODES -> nodeChanged(change);
            case Resources.NAMESPACES -> namespaceChanged(change);
            case Resources.POD_DISRUPTION_BUDGETS -> budgetChanged(change);
            case Resources.PODS -> podChanged(change);
            case Resources.VOLUME_OPERATIONS -> areMovesStale = true;
            case Resources.DEVICE_CLASSES,
                    Resources.DEVICE_TAINT_RULES,
                    Resources.RESOURCE_SLICES,
                    Resources.RESOURCE_CLAIMS -> deviceChanged(change);
            default -> volumeChanged(change);
        }
    }

    private void nodeChanged(Change change) {
        if (change.type() == Change.Type.DELETED) {
            nodes.removeNode(change.object().key().name());
        } else {
            queue.happened(nodes.putNode(change.object()), clock.instant());
        }
    }

    private void namespaceChanged(Change change) {
        String name = change.object().key().name();
        if (change.type() == Change.Type.DELETED) {
            nodes.namespaces().remove(name);
        } else {
            nodes.namespaces().put(name, change.object().header().labels());
        }
    }

    private void budgetChanged(Change change) {
        if (change.type() == Change.Type.DELETED) {
            budgets.remove(change.object());
        } else {
            budgets.put(change.object());
        }
    }

    private void volumeChanged(Change change) {
        if (change.type() == Change.Type.DELETED) {
            nodes.volumes().remove(change.object().key());
        } else {
            nodes.volumes().put(change.object());
        }
        queue.happened(EnumSet.of(ClusterEvent.VOLUME), clock.instant());
    }

    private void deviceChanged(Change change) {
        DeviceTable devices = nodes.devices();
        boolean helps =
                change.type() == Change.Type.DELETED ? devices.remove(change.object()) : devices.put(change.object());
        if (change.object().key().resource().equals(Resources.DEVICE_CLASSES)) {
            queue.happened(EnumSet.of(ClusterEvent.DEVICES, ClusterEvent.DEVICE_CLASS), clock.instant());
        } else if (helps) {
            queue.happened(EnumSet.of(ClusterEvent.DEVICES), clock.instant());
        }
    }

    private void podChanged(Change change) {
        areMovesStale |= !moves.isEmpty() && PodClaims.mayExist(change.object());
        String uid = change.object().header().uid();
        StoredObject previous = change.previous();
        if (previous != null && !previous.header().uid().equals(uid)) {
            gone(previous.header().uid());
        }
        if (change.type() == Change.Type.DELETED) {
            gone(uid);
            return;
        }
        if (change.type() == Change.Type.MODIFIED && previous != null && stillRunning(previous, change.object())) {
            return;
        }
        PodInfo pod = PodInfo.of(change.object(), scalarNames);
        if (pod.finished()) {
            gone(uid);
        } else if (!pod.nodeName().isEmpty()) {
            forgetPending(uid);
            PodInfo before = nodes.pod(uid);
            boolean placed = nodes.nodeOf(uid) == null || (previous != null && relabeled(previous, change.object()));
            nodes.putPod(pod, pod.nodeName());
            if (placed) {
                queue.happened(EnumSet.of(ClusterEvent.POD_PLACED), clock.instant());
            }
            if (before != null && pod.requests().isBelow(before.requests())) {
                queue.happened(EnumSet.of(ClusterEvent.POD_SCALED_DOWN), clock.instant());
            }
        } else if (pod.gated()
                || !pod.schedulerName().equals(settings.name())
                || change.object().header().terminating()) {
            forgetPending(uid);
        } else if (nodes.nodeOf(uid) == null || queue.pod(uid) != null) {
            if (!pod.nominatedNode().isEmpty() && previous == null) {
                nominations.put(pod, pod.nominatedNode());
            }
            PodInfo known = queue.pod(uid);
            boolean hasNewClaims = known != null && !known.deviceClaims().equals(pod.deviceClaims());
            queue.put(pod, previous == null || hasNewClaims || specChanged(previous, change.object()), clock.instant());
        }
    }

    /** Most changes are status updates of running pods, and do not matter here. */
    private boolean stillRunning(StoredObject before, StoredObject after) {
        String node = after.header().nodeName();
        return !node.isEmpty()
                && node.equals(before.header().nodeName())
                && node.equals(nodes.nodeOf(after.header().uid()))
                && before.header().terminating() == after.header().terminating()
                && !relabeled(before, after)
                && !PodPhases.finished(after)
                && !PodPhases.edited(after);
    }

    private static boolean relabeled(StoredObject before, StoredObject after) {
        return !before.header().labels().equals(after.header().labels());
    }

    /** The scheduler's own updates of the status must not wake the pod. */
    private static boolean specChanged(StoredObject before, StoredObject after) {
        return !before.asPod().spec().equals(after.asPod().spec()) || relabeled(before, after);
    }

    private void forgetPending(String uid) {
        queue.remove(uid);
        if (nominations.remove(uid)) {
            queue.happened(EnumSet.of(ClusterEvent.POD_GONE), clock.instant());
        }
    }

    private void gone(String uid) {
        forgetPending(uid);
        if (nodes.removePod(uid)) {
            queue.happened(EnumSet.of(ClusterEvent.POD_GONE), clock.instant());
        }
    }
}
