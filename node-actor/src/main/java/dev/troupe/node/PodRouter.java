package dev.troupe.node;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.WorkLimit;
import dev.troupe.controller.ObjectFailures;
import dev.troupe.node.plan.PodWorkerState;
import dev.troupe.node.plan.Pods;
import dev.troupe.node.pod.PodObject;
import dev.troupe.node.pod.PodReport;
import dev.troupe.node.pod.PodWorker;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.object.StoredObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each pod of the node one worker, and passes the changes from the API and the runtime to it. {@link NodeAgent}
 * explains when a pod is admitted, adopted or removed. Confined to the agent.
 */
final class PodRouter {
    private static final Logger LOG = LoggerFactory.getLogger(PodRouter.class);

    private final NodeAgentDependencies dependencies;
    private final PodWorkers workers;
    private final AllocatedPods admitted;
    private final PodIndex index;
    private final ObjectFailures failures;

    /** What the last listing of the runtime showed, by pod uid. */
    private final Map<String, Set<String>> lastListing = new HashMap<>();

    /** The pods that had containers, directories or mounts when the agent started; empty once it is synced. */
    private Set<String> foundAtStart;

    private RuntimeListing listed;

    /** The pods of the feed that this agent could not read. */
    private final Set<String> unreadable = new HashSet<>();

    private boolean synced;

    /**
     * @param listing what the runtime has at the agent's start
     * @param onDisk the uids of the pods that have directories or mounts then
     */
    PodRouter(
            NodeAgentDependencies dependencies,
            PodWorkers workers,
            AllocatedPods admitted,
            PodIndex index,
            RuntimeListing listing,
            Set<String> onDisk) {
        this.dependencies = dependencies;
        this.workers = workers;
        this.admitted = admitted;
        this.index = index;
        this.listed = listing;
        this.failures = new ObjectFailures("node-agent", dependencies.pods().events());
        this.lastListing.putAll(listing.byPod());
        this.foundAtStart = new HashSet<>(lastListing.keySet());
        this.foundAtStart.addAll(onDisk);
    }

    /** Whether each pod that the API has for this node has got its worker. */
    boolean isSynced() {
        return synced;
    }

    /** The feed has reported all present pods, so the others on this machine are orphans. */
    void synced() {
        synced = true;
        foundAtStart.forEach(this::removeIfOrphan);
        foundAtStart = Set.of();
    }

    /** A pod that cannot be read must not stop the others. */
    void podChanged(Change change) {
        String uid = change.object().header().uid();
        if (change.type() == Change.Type.DELETED) {
            admitted.remove(uid);
            workers.tell(uid, new PodWorker.Absent());
            if (unreadable.remove(uid)) {
                removeIfOrphan(uid);
            }
            return;
        }
        read(change.object(), pod -> update(uid, pod));
    }

    private boolean read(StoredObject pod, Consumer<PodObject> use) {
        boolean isRead = failures.attempt("read", pod, () -> WorkLimit.run(() -> use.accept(PodObject.of(pod))));
        if (isRead) {
            unreadable.remove(pod.header().uid());
        } else {
            unreadable.add(pod.header().uid());
        }
        return isRead;
    }

    private void update(String uid, PodObject pod) {
        index.reads(uid, PodInputs.of(pod.pod()));
        if (workers.has(uid)) {
            workers.tell(uid, new PodWorker.Desired(pod));
        } else if (foundAtStart.contains(uid) || lastListing.containsKey(uid)) {
            adopt(uid, pod);
        } else {
            admit(uid, pod, true);
        }
        if (Pods.hasTerminalPhase(pod.pod())) {
            admitted.remove(uid);
        }
    }

    /** Takes a pod without a check: it was admitted before, and may be running. */
    private void adopt(String uid, PodObject pod) {
        spawn(uid, false).tell(new PodWorker.Desired(pod));
        admitted.add(uid, pod.pod());
    }

    /** Checks whether the node can run a pod. The worker of a rejected pod reports the reason. */
    private void admit(String uid, PodObject pod, boolean fresh) {
        PodWorkerState.Rejection rejection = admitted.check(pod, dependencies.node());
        if (rejection == null) {
            spawn(uid, fresh).tell(new PodWorker.Desired(pod));
            admitted.add(uid, pod.pod());
        } else {
            spawn(uid, fresh).tell(new PodWorker.Reject(pod, rejection));
        }
    }

    /** A pod that this agent or the control plane cannot read is no orphan. Its containers run on without a worker. */
    private boolean isUnreadable(String uid) {
        return unreadable.contains(uid)
                || listed.uidsOf(dependencies.unreadable().get()).contains(uid);
    }

    private void removeIfOrphan(String uid) {
        if (!workers.has(uid) && !isUnreadable(uid)) {
            LOG.info("removing the remains of pod {}", uid);
            spawn(uid, false).tell(new PodWorker.Absent());
        }
    }

    /**
     * Replaces a failed worker; the new one observes everything again, as after a restart of the agent.
     *
     * @param podsOfNode as the API has them now
     */
    void replaceWorker(String uid, List<StoredObject> podsOfNode) {
        Optional<StoredObject> pod = podsOfNode.stream()
                .filter(object -> object.header().uid().equals(uid))
                .findFirst();
        if (pod.isEmpty()) {
            spawn(uid, false).tell(new PodWorker.Absent());
        } else if (!read(pod.get(), readable -> resume(uid, readable))) {
            workers.finished(uid); // the next change of the pod starts a worker
        }
    }

    private void resume(String uid, PodObject pod) {
        if (admitted.has(uid) || Pods.hasTerminalPhase(pod.pod())) {
            adopt(uid, pod);
        } else {
            admit(uid, pod, false);
        }
    }

    private ActorRef<PodWorker.Command> spawn(String uid, boolean fresh) {
        return workers.spawn(dependencies.pods(), uid, fresh);
    }

    /** @param key one of {@link PodInputs} */
    void referenceChanged(ResourceKey key) {
        index.readersOf(key).forEach(uid -> workers.tell(uid, new PodWorker.ReferencesChanged()));
    }

    /** If no worker has seen this sandbox or container yet, its worker is told when it reports the id. */
    void exited(String id) {
        workers.tell(index.podOfEnded(id), new PodWorker.Ended(id));
    }

    void workerReported(PodReport report) {
        switch (report) {
            case PodReport.Ids(var uid, var ids) ->
                index.claim(uid, ids).forEach(id -> workers.tell(uid, new PodWorker.Ended(id)));
            case PodReport.Finished(var uid) -> {
                workers.finished(uid);
                admitted.remove(uid);
                lastListing.remove(uid);
                index.forget(uid);
            }
        }
    }

    /** Finds what the runtime's events have missed: pods that have changed since the last listing, and orphans. */
    void relisted(RuntimeListing listing) {
        listed = listing;
        index.forgetStrays();
        Map<String, Set<String>> seen = listing.byPod();
        Set<String> uids = new HashSet<>(seen.keySet());
        uids.addAll(lastListing.keySet());
        for (String uid : uids) {
            if (!seen.getOrDefault(uid, Set.of()).equals(lastListing.getOrDefault(uid, Set.of()))) {
                workers.tell(uid, new PodWorker.Recheck());
            }
            if (synced && seen.containsKey(uid)) {
                removeIfOrphan(uid);
            }
        }
        lastListing.clear();
        lastListing.putAll(seen);
    }
}
