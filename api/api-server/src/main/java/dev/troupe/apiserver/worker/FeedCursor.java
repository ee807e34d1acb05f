package dev.troupe.apiserver.worker;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.apiserver.worker.Batch.Stage;
import dev.troupe.protocol.network.Gateways;
import dev.troupe.protocol.node.CacheDigest;
import dev.troupe.protocol.node.WorkerPaths;
import java.util.Deque;
import java.util.List;

/**
 * One worker's position in its feed. It computes the changes that the worker has not received yet. Confined to one
 * thread.
 */
final class FeedCursor {
    private final FeedRequest request;
    private final WorkerObjects cluster;
    private final OwnObjects own;
    private boolean begun;
    private long commonRead;
    private long peersRead;

    /** Stays set while any policy exists, so that pods that come and go do not cause a transfer each. */
    private boolean hasPeers;

    /** @param changed runs when an object changes to which the worker's pods refer */
    FeedCursor(FeedRequest request, WorkerObjects cluster, Runnable changed) {
        this.request = request;
        this.cluster = cluster;
        this.own = new OwnObjects(request.node(), cluster, changed);
    }

    /** Whether the next batch has all shared objects, or all peers. */
    boolean needsTransfer() {
        return !begun || (!hasPeers && cluster.hasPolicyFor(request.node()));
    }

    /** Whether it has missed deletions that the logs have forgotten. */
    boolean isLost() {
        return !cluster.common.reaches(commonRead) || !cluster.peers.reaches(peersRead);
    }

    /**
     * Everything that the worker lacks now, in pieces.
     *
     * @param head all changes up to it have been applied and published
     * @param withHead whether a later batch than the first ends with it
     */
    Deque<byte[]> next(long head, boolean withHead) {
        cluster.updateReferences();
        Batch batch = new Batch();
        own.addChanges(batch);
        boolean hasRoutes = addCommon(batch);
        addPeers(batch);
        if (!begun) {
            begun = true;
            return first(batch, head);
        }
        Deque<byte[]> text = batch.text();
        if (withHead || hasRoutes) {
            text.add(FeedLines.reached(WorkerPaths.HEAD_LINE, head, cluster.feed.unreadable()));
        }
        return text;
    }

    private Deque<byte[]> first(Batch batch, long head) {
        CacheDigest held = request.held();
        byte[] begin = held == null ? null : FeedLines.begin(head, batch.keepDifferences(held));
        Deque<byte[]> text = batch.text();
        if (begin != null) {
            text.addFirst(begin);
        }
        text.add(FeedLines.reached(WorkerPaths.SYNCED_LINE, head, cluster.feed.unreadable()));
        return text;
    }

    /** Returns whether there are routes of the proxy, which a worker applies only at the next head. */
    private boolean addCommon(Batch batch) {
        boolean hasRoutes = false;
        for (SharedLog.Entry entry : cluster.common.after(commonRead)) {
            ResourceKey key = entry.key();
            hasRoutes |= Gateways.ROUTING.contains(key.resource());
            boolean isOwn = switch (entry) {
                case SharedLog.Present _ -> own.needs(key);
                case SharedLog.Deleted _ -> own.holds(key);
            };
            if (!isOwn && !(key.resource().equals(Resources.NODES) && key.name().equals(request.node()))) {
                add(batch, stage(entry), entry, commonRead);
            }
        }
        commonRead = cluster.common.end();
        return hasRoutes;
    }

    /**
     * The stage of an entry. A deletion is not postponed if a new object has the same name, so that it comes before
     * that object.
     */
    private Stage stage(SharedLog.Entry entry) {
        boolean gone = entry instanceof SharedLog.Deleted && cluster.common.find(entry.key()) == null;
        return switch (entry.key().resource()) {
            case Resources.CONFIG_MAPS, Resources.SECRETS -> gone ? Stage.UNUSED_REFERENCES : Stage.REFERENCED;
            case Resources.NAMESPACES -> gone ? Stage.UNUSED_PEERS : Stage.PEERS;
            case Resources.NETWORK_POLICIES -> gone ? Stage.POLICY_DELETIONS : Stage.SHARED;
            default -> Stage.SHARED;
        };
    }

    private void addPeers(Batch batch) {
        if (!hasPeers && !cluster.hasPolicyFor(request.node())) {
            return;
        }
        hasPeers = cluster.hasPolicies();
        for (SharedLog.Entry entry : cluster.peers.after(peersRead)) {
            if (!entry.nodeName().equals(request.node())) {
                add(batch, hasPeers ? Stage.PEERS : Stage.UNUSED_PEERS, entry, peersRead);
            }
        }
        peersRead = hasPeers ? cluster.peers.end() : 0;
    }

    private void add(Batch batch, Stage stage, SharedLog.Entry entry, long read) {
        boolean known = entry.since() <= read;
        switch (entry) {
            case SharedLog.Deleted deleted -> {
                if (known) {
                    batch.add(stage, deleted.line());
                }
            }
            case SharedLog.Present present -> {
                List<SharedLog.Delta> deltas = request.deltas() ? present.deltasAfter(read) : List.of();
                if (deltas.isEmpty()) {
                    batch.add(stage, present.item(), known);
                }
                deltas.forEach(delta -> batch.add(stage, delta.line()));
            }
        }
    }

    void close() {
        own.close();
    }
}
