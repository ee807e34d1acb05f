package dev.troupe.storage.copies;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.volume.copy.VolumeArchive;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeCopy.Phase;
import dev.troupe.protocol.volume.copy.VolumeExchange;
import dev.troupe.protocol.volume.copy.Words;
import dev.troupe.storage.LocalVolumeFiles;
import dev.troupe.storage.VolumeContents;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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

    private static final int MAX_RUNNING = 8;

    private static final Duration PROGRESS = Duration.ofSeconds(2);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);
    private static final int MAX_MESSAGE_LENGTH = 1000;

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
        List<StoredObject> orders() {
            return feed.list(FeedFilter.of(Resources.VOLUME_COPIES).onNode(name))
                    .objects();
        }
    }

    /** @param failures how many attempts in a row have failed for this spec */
    private record Known(long revision, JsonNode spec, Instant due, int failures) {}

    private final Parts node;
    private final CopyFiles files;
    private final CopySender sender;
    private final CopyStep step;
    private final Map<String, Known> known = new HashMap<>();

    /** Whether each attempt is a long transfer. */
    private final Map<String, Boolean> running = new HashMap<>();

    private final ReentrantLock tidying = new ReentrantLock();

    public NodeCopies(Parts node) {
        this.node = node;
        this.files = new CopyFiles(node.places(), node.pool());
        InstantCopies snapshots = new InstantCopies(node.volumes(), node.pool(), node.commands(), node.clock());
        this.sender = new CopySender(node, files, snapshots);
        this.step = new CopyStep(node, files, snapshots, new CopyReceiver(node));
    }

    /** What answers other nodes. */
    public VolumeExchange sender() {
        return sender;
    }

    /** Starts what is due. Call it after each change of a VolumeCopy, and every second. Does not block. */
    public synchronized void look() {
        Instant now = node.clock().instant();
        Set<String> names = new HashSet<>();
        for (StoredObject order : node.orders()) {
            String name = order.key().name();
            names.add(name);
            Known last = known.get(name);
            if (last == null || last.revision() != order.revision()) {
                JsonNode spec = order.view().path("spec");
                last = last != null && last.spec().equals(spec)
                        ? new Known(order.revision(), spec, last.due(), last.failures())
                        : new Known(order.revision(), spec, now, 0);
                known.put(name, last);
            }
            if (!last.due().isAfter(now) && !running.containsKey(name) && begin(new VolumeCopy(order.view()))) {
                int failures = last.failures();
                node.threads().execute(() -> attempt(name, failures));
            }
        }
        known.keySet().retainAll(names);
    }

    /** Snapshots and deletions do not wait behind long transfers, and an installation waits for nothing. */
    private boolean begin(VolumeCopy copy) {
        boolean isLong = !copy.isToBeDiscarded()
                && switch (copy.purpose()) {
                    case SNAPSHOT, FORMER -> !copy.sourceBackup().isEmpty();
                    case STANDBY, BACKUP, MOVE, NEW, REVERT -> true;
                };
        boolean hasTurn = Collections.frequency(running.values(), isLong) < MAX_RUNNING
                || (copy.install() != VolumeCopy.Install.NOT_YET && copy.purpose() != VolumeCopy.Purpose.NEW);
        if (hasTurn) {
            running.put(copy.name(), isLong);
        }
        return hasTurn;
    }

    /** The view may lack this node's own last report, so the order is read from the API. */
    private void attempt(String name, int failures) {
        VolumeCopy copy = null;
        Instant next = null;
        try {
            copy = new VolumeCopy(node.objects()
                    .get(VolumeCopy.key(name))
                    .toCompletableFuture()
                    .join()
                    .tree());
            ObjectNode status = Json.object();
            Instant due = step.run(copy, status, new Reporter(copy, status));
            report(copy, status);
            next = due;
        } catch (IOException | RuntimeException e) {
            failed(name, copy, e);
        } finally {
            boolean isUrgent = copy != null && copy.install() == VolumeCopy.Install.LATEST && failures < 100;
            long millis = isUrgent ? 0 : Math.min(1000L << Math.min(failures, 6), MAX_PAUSE.toMillis());
            Instant retry = node.clock().instant().plusMillis(millis);
            ended(name, copy, next == null ? retry : next, next == null ? failures + 1 : 0);
        }
    }

    private synchronized void ended(String name, @Nullable VolumeCopy copy, Instant due, int failures) {
        running.remove(name);
        known.computeIfPresent(
                name,
                (_, last) -> copy == null || last.spec().equals(copy.tree().path("spec"))
                        ? new Known(last.revision(), last.spec(), due, failures)
                        : last);
        if (failures == 0 && due.isAfter(node.clock().instant()) && copy != null && !isCurrent(copy)) {
            node.threads().execute(this::look);
        }
    }

    private boolean isCurrent(VolumeCopy copy) {
        long revision = Long.parseLong("0" + ObjectMetaView.of(copy.tree()).resourceVersion());
        return node.feed()
                .find(VolumeCopy.key(copy.name()))
                .filter(order -> order.revision() < revision
                        || order.view().path("spec").equals(copy.tree().path("spec")))
                .isPresent();
    }

    private void failed(String name, @Nullable VolumeCopy copy, Exception failure) {
        String text = Failures.text(failure);
        String message = text.substring(0, Math.min(text.length(), MAX_MESSAGE_LENGTH));
        if (copy != null && !isCurrent(copy)) {
            LOG.debug("an attempt for the copy {} has ended with its order: {}", name, message);
            return;
        }
        if (copy == null || !copy.message().equals(message)) {
            LOG.warn("cannot make the copy {} of a volume yet: {}", name, message);
        }
        if (copy != null) {
            reportIfPossible(copy, Json.object().put("message", message));
        }
    }

    /** Writes only if something differs. */
    private void report(VolumeCopy copy, ObjectNode status) {
        JsonNode before = copy.tree().path("status");
        if (status.properties().stream()
                .allMatch(field -> before.path(field.getKey())
                        .asText("")
                        .equals(field.getValue().asText("")))) {
            return;
        }
        ObjectNode patch = Json.object();
        patch.putObject("metadata").put("uid", ObjectMetaView.of(copy.tree()).uid());
        patch.set("status", status);
        WriteOptions options = WriteOptions.internal("node-agent", node.clock().instant());
        node.objects()
                .write(new WriteRequest.Patch(
                        VolumeCopy.key(copy.name()),
                        "status",
                        WriteRequest.PatchType.MERGE,
                        Json.write(patch),
                        options))
                .toCompletableFuture()
                .join();
    }

    private void reportIfPossible(VolumeCopy copy, ObjectNode status) {
        try {
            report(copy, status);
        } catch (CompletionException e) {
            LOG.warn("cannot report the state of the copy {}: {}", copy.name(), Failures.text(e));
        }
    }

    /** A short transfer causes only one write, at its end. */
    private final class Reporter implements CopyReceiver.Progress {
        private final VolumeCopy copy;
        private final ObjectNode status;
        private Instant due = node.clock().instant().plus(PROGRESS);

        Reporter(VolumeCopy copy, ObjectNode status) {
            this.copy = copy;
            this.status = status;
        }

        @Override
        public void at(long copiedBytes, long totalBytes) {
            status.put("copiedBytes", copiedBytes).put("totalBytes", totalBytes);
            if (node.clock().instant().isAfter(due)) {
                ObjectNode progress = status.deepCopy().putNull("message");
                reportIfPossible(
                        copy,
                        copy.phase() == Phase.PENDING ? progress.put("phase", Words.of(Phase.COPYING)) : progress);
                due = node.clock().instant().plus(PROGRESS);
            }
        }

        @Override
        public void check() throws IOException {
            if (!isCurrent(copy)) {
                throw new IOException("its order has changed");
            }
        }
    }

    /** Deletes what transfers have left, and gives room back to a disk that is nearly full. Blocks. */
    public void tidy() {
        if (!tidying.tryLock()) {
            return;
        }
        try {
            sender.tidy();
            if (node.pool().exists() && !node.pool().hasRoom(0)) {
                giveWay();
            }
        } catch (IOException | CompletionException e) {
            LOG.warn("cannot tidy the copies of volumes: {}", Failures.text(e));
        } finally {
            tidying.unlock();
        }
    }

    /** Only the oldest goes in each round, because the disk shows the freed space late. */
    private void giveWay() throws IOException {
        Optional<VolumeCopy> oldest = node.orders().stream()
                .map(order -> new VolumeCopy(order.view()))
                .filter(copy -> copy.isExpendable() && copy.phase() == Phase.READY)
                .min(Comparator.comparing(copy -> copy.contentTime().orElse(Instant.MIN)));
        if (oldest.isPresent()) {
            String message = "the node " + node.name() + " has deleted this copy, because its disk is nearly full";
            report(
                    oldest.get(),
                    Json.object().put("phase", Words.of(Phase.LOST)).put("message", message));
            step.deleteFiles(oldest.get());
            LOG.warn(
                    "deleted the copy {} of the claim {}: the disk is nearly full",
                    oldest.get().name(),
                    oldest.get().claim());
        }
    }
}
