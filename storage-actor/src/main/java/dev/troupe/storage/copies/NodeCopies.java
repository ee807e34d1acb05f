package dev.troupe.storage.copies;

import dev.troupe.api.Failures;
import dev.troupe.api.Resources;
import dev.troupe.host.file.ReclaimOrder.Expendable;
import dev.troupe.host.file.ReclaimOrder.Outcome;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.volume.copy.VolumeArchive;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeExchange;
import dev.troupe.storage.LocalVolumeFiles;
import dev.troupe.storage.VolumeContents;
import dev.troupe.storage.adapter.ImagePaths;
import dev.troupe.storage.copies.plan.CopyAgenda;
import dev.troupe.storage.copies.plan.CopyEviction;
import dev.troupe.storage.copies.plan.CopyPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes the VolumeCopies of this node: it starts the attempts that are due, and reports their results. */
public final class NodeCopies {
    private static final Logger LOG = LoggerFactory.getLogger(NodeCopies.class);

    /**
     * @param name of this node
     * @param archive empty unless it has a backup target
     * @param bytesPerSecond how fast it receives, in all transfers together
     * @param threads for work that blocks
     */
    public record Parts(
            String name,
            LocalVolumeFiles places,
            CopyPool pool,
            VolumeContents volumes,
            PodCommands commands,
            VolumeExchange peers,
            Optional<VolumeArchive> archive,
            long bytesPerSecond,
            ObjectClient objects,
            ChangeFeed feed,
            InstantSource clock,
            Executor threads) {
        List<VolumeCopy> orders() {
            return feed.list(FeedFilter.of(Resources.VOLUME_COPIES).onNode(name)).objects().stream()
                    .map(order -> new VolumeCopy(order.view()))
                    .toList();
        }

        VolumeArchive requireArchive() throws IOException {
            return archive.orElseThrow(() -> new IOException("the node " + name + " has no backup target"));
        }
    }

    private final Parts node;
    private final CopyFiles files;
    private final PauseBudget pauses;
    private final CopySender sender;
    private final CopyReceiver receiver;
    private final CopyAgenda agenda = new CopyAgenda();
    private final ReentrantLock tidying = new ReentrantLock();

    /** The warnings about copies that are left alone, so that each is logged once. */
    private Set<String> warnings = Set.of();

    public NodeCopies(Parts node) {
        this.node = node;
        this.files = new CopyFiles(node.places(), node.pool());
        this.pauses = new PauseBudget(node.places().copies().resolve("pauses"), node.clock());
        InstantCopies snapshots = new InstantCopies(node.volumes(), node.pool(), node.commands(), pauses, node.clock());
        this.sender = new CopySender(node, files, new CopyOffers(node, files, snapshots));
        this.receiver = new CopyReceiver(node, files, snapshots, sender);
    }

    /** What answers other nodes. */
    public VolumeExchange sender() {
        return sender;
    }

    /** Starts what is due. Call it after each change of a VolumeCopy, and every second. Does not block. */
    public synchronized void look() {
        List<VolumeCopy> copies = node.orders();
        warnOfUnknownValues(copies);
        agenda.begin(copies, node.clock().instant())
                .forEach(unit -> node.threads().execute(() -> attempt(unit)));
    }

    private void warnOfUnknownValues(List<VolumeCopy> copies) {
        Set<String> current = new HashSet<>();
        for (VolumeCopy copy : copies) {
            VolumeCopy.firstUnknown(List.of(copy)).ifPresent(current::add);
        }
        current.stream().filter(warning -> !warnings.contains(warning)).forEach(LOG::warn);
        warnings = current;
    }

    /** The view may lack this node's own last report, so the orders are read from the API. A changed one comes with the view. */
    private void attempt(List<VolumeCopy> seen) {
        Instant due = null;
        CopyAttempt attempt = new CopyAttempt(node, files, receiver, seen);
        try {
            List<VolumeCopy> unit = seen.stream()
                    .map(copy -> new VolumeCopy(node.objects()
                            .get(VolumeCopy.key(copy.name()))
                            .toCompletableFuture()
                            .join()
                            .view()))
                    .toList();
            boolean isUnderstood = unit.stream().allMatch(VolumeCopy::isUnderstood);
            if (isUnderstood && CopyAgenda.specs(unit).equals(CopyAgenda.specs(seen))) {
                attempt = new CopyAttempt(node, files, receiver, unit);
                due = attempt.execute(attempt.plan());
            }
        } catch (IOException | RuntimeException e) {
            attempt.failed(e);
        } finally {
            ended(seen, due);
        }
    }

    private synchronized void ended(List<VolumeCopy> unit, @Nullable Instant due) {
        if (due == null) {
            agenda.failed(unit, node.clock().instant());
        } else {
            agenda.succeeded(unit, due);
        }
    }

    /** Checks the pools, and deletes what transfers have left. Blocks. */
    public void tidy() {
        if (!tidying.tryLock()) {
            return;
        }
        try {
            for (PoolFolder pool : node.pool().existing()) {
                lookAfter(pool);
            }
            sender.tidy();
            pauses.tidy();
        } catch (IOException | CompletionException e) {
            LOG.warn("cannot tidy the copies of volumes: {}", Failures.text(e));
        } finally {
            tidying.unlock();
        }
    }

    private static void lookAfter(PoolFolder pool) {
        try {
            pool.lookAfter();
        } catch (IOException e) {
            LOG.warn("cannot enlarge a pool: {}", Failures.text(e));
        }
    }

    private interface Deletion {
        void run() throws IOException;
    }

    /** Tells the disk's budget how copies give way. The budget decides when, and in which order. */
    public void offerRoom() {
        offer(Expendable.CACHES, this::dropCache);
        offer(Expendable.TRANSFERS, this::giveUpTransfers);
        offer(Expendable.STANDBY_COPIES, this::giveUpStandbyCopies);
        offer(Expendable.BACKUPS_OUTSIDE_POOL, () -> giveUpVersions(Expendable.BACKUPS_OUTSIDE_POOL));
        offer(Expendable.SCHEDULED_SNAPSHOTS, this::giveUpScheduledSnapshots);
        offer(Expendable.BACKUPS_IN_POOL, () -> {
            if (node.pool().budget().isBelowFloor()) { // the earlier steps may have made room
                giveUpVersions(Expendable.BACKUPS_IN_POOL);
            }
        });
    }

    private void offer(Expendable kind, Deletion deletion) {
        node.pool().budget().setReclaimer(kind, _ -> {
            tidying.lock();
            try {
                if (!node.pool().hasRoom(0)) {
                    deletion.run();
                }
                return Outcome.DONE;
            } finally {
                tidying.unlock();
            }
        });
    }

    private void dropCache() throws IOException {
        if (node.archive().isPresent()) {
            node.archive().get().dropCache();
        }
        releaseSpace();
    }

    private void giveUpVersions(Expendable kind) throws IOException {
        if (sender.giveUp(kind)) {
            releaseSpace();
        }
    }

    private void giveUpTransfers() throws IOException {
        giveUpVersions(Expendable.TRANSFERS);
        for (VolumeCopy copy : node.orders()) {
            if (copy.isUnderstood() && files.canDelete(copy)) {
                deleteDraft(copy);
            }
        }
    }

    private void giveUpStandbyCopies() throws IOException {
        for (List<VolumeCopy> unit : CopyAgenda.units(node.orders())) {
            if (CopyEviction.isRenewable(unit)
                    && canDelete(unit)
                    && !node.pool().hasRoom(0)
                    && reserve(unit)) {
                giveUpStandby(unit);
                releaseSpace();
            }
        }
    }

    private void giveUpStandby(List<VolumeCopy> unit) {
        try {
            receiver.requireSource(unit, new CopyAttempt(node, files, receiver, unit));
            giveUp(unit);
        } catch (IOException | CompletionException e) {
            LOG.warn(
                    "the standby copy of {} stays on this full disk: {}",
                    unit.getFirst().claim(),
                    Failures.text(e));
        } finally {
            ended(unit, null);
        }
    }

    private void giveUpScheduledSnapshots() throws IOException {
        List<VolumeCopy> orders = new ArrayList<>(node.orders());
        while (!node.pool().hasRoom(0)) {
            List<VolumeCopy> unit = CopyEviction.oldestScheduledSnapshots(orders);
            if (!orders.removeAll(unit)) {
                return;
            }
            if (canDelete(unit)) {
                giveUp(unit);
                releaseSpace();
            }
        }
    }

    /** A copy in a failed pool would be reported as lost, and free nothing. */
    private boolean canDelete(List<VolumeCopy> unit) {
        return unit.stream().allMatch(files::canDelete);
    }

    private void giveUp(List<VolumeCopy> unit) throws IOException {
        try {
            new CopyAttempt(node, files, receiver, unit).execute(CopyPlan.giveUp(unit));
        } catch (CompletionException e) {
            LOG.warn("cannot report yet that {} gives way: {}", unit.getFirst().name(), Failures.text(e));
            for (VolumeCopy copy : unit) {
                files.delete(copy); // the pods need the room also while the API is away
            }
            lookAgain();
        }
        unit.forEach(copy ->
                LOG.warn("deleted the copy {} of the claim {}: the disk is nearly full", copy.name(), copy.claim()));
    }

    private void deleteDraft(VolumeCopy copy) throws IOException {
        Optional<Path> draft = files.find(copy.name()).map(CopyFolder::draft).filter(Files::exists);
        if (draft.isPresent() && reserve(List.of(copy))) {
            try {
                files.finishUnit();
                ImagePaths.delete(draft.get());
                releaseSpace();
            } finally {
                ended(List.of(copy), null);
            }
        }
    }

    private synchronized void lookAgain() {
        agenda.makeAllDue();
    }

    private synchronized boolean reserve(List<VolumeCopy> unit) {
        return agenda.reserve(unit);
    }

    /** A pool gives the space of deleted files back only slowly, unless it is asked. */
    private void releaseSpace() throws IOException {
        for (PoolFolder pool : node.pool().existing()) {
            if (!node.pool().hasRoom(0)) {
                pool.releaseSpace();
            }
        }
    }
}
