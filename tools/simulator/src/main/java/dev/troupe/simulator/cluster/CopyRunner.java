package dev.troupe.simulator.cluster;

import static dev.troupe.simulator.cluster.VolumeProcess.inTurn;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.protocol.volume.VolumeManager.VolumeFailure;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeCopy.Purpose;
import dev.troupe.simulator.cluster.Disk.Version;
import dev.troupe.storage.copies.plan.CopyAction;
import dev.troupe.storage.copies.plan.CopyAgenda;
import dev.troupe.storage.copies.plan.CopyEviction;
import dev.troupe.storage.copies.plan.CopyOnDisk;
import dev.troupe.storage.copies.plan.CopyPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Runs the real agenda and plans for the VolumeCopies of a node, and executes their actions on its model disk. */
final class CopyRunner {
    private static final Duration LONGEST_TRANSFER = Duration.ofSeconds(3);
    private static final Duration LONGEST_FLUSH = Duration.ofMillis(300);
    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(20);

    private final World world;
    private final VolumeProcess node;
    private final Disk disk;
    private final VolumeInvariants invariants;
    private final Map<String, VolumeMachine> peers;
    private final CopyAgenda agenda = new CopyAgenda();
    private boolean isTidying;

    CopyRunner(World world, VolumeProcess node, VolumeInvariants invariants, Map<String, VolumeMachine> peers) {
        this.world = world;
        this.node = node;
        this.disk = node.disk();
        this.invariants = invariants;
        this.peers = peers;
    }

    /** Starts what is due. */
    void reconcile() {
        agenda.begin(node.copies(), world.instant()).forEach(this::attempt);
        if (disk.isFull().get() && !isTidying) {
            isTidying = true;
            var _ = giveWay().whenComplete((_, failure) -> {
                isTidying = false;
                requireExpected(failure);
            });
        }
    }

    private void attempt(List<VolumeCopy> seen) {
        var _ = inTurn(seen, copy -> node.get(VolumeCopy.key(copy.name())).thenApply(VolumeCopy::new))
                .thenCompose(group -> CopyAgenda.specs(group).equals(CopyAgenda.specs(seen))
                        ? new Attempt(group).run()
                        : CompletableFuture.failedFuture(new VolumeFailure("the view is late")))
                .whenComplete((due, failure) -> {
                    requireExpected(failure);
                    if (failure == null) {
                        agenda.succeeded(seen, due);
                    } else {
                        agenda.failed(seen, world.instant());
                    }
                });
    }

    private void requireExpected(@Nullable Throwable failure) {
        Throwable cause = failure == null ? null : Failures.cause(failure);
        if (cause != null && !(cause instanceof VolumeFailure || cause instanceof ApiException)) {
            world.violated("the model of a node works", cause.toString());
        }
    }

    /** Scheduled snapshots go first, and then standby copies whose source answers. */
    private CompletionStage<?> giveWay() {
        List<List<VolumeCopy>> snapshots = CopyEviction.expendableSnapshots(node.copies());
        if (!snapshots.isEmpty()) {
            return giveUp(snapshots.getFirst());
        }
        for (List<VolumeCopy> group : CopyAgenda.groups(node.copies())) {
            if (CopyEviction.isRenewable(group) && agenda.reserve(group)) {
                return completedFuture(group)
                        .thenCompose(new Attempt(group)::offer)
                        .thenCompose(_ -> giveUp(group))
                        .whenComplete((_, _) -> agenda.failed(group, world.instant()));
            }
        }
        return completedFuture(null);
    }

    private CompletionStage<Instant> giveUp(List<VolumeCopy> group) {
        world.reached(VolumePath.A_COPY_GIVES_WAY);
        return new Attempt(group).execute(CopyPlan.giveUp(group));
    }

    /** @param version null deletes the copy's file */
    private void store(VolumeCopy copy, @Nullable Version version) {
        Version old = version == null
                ? disk.copies().remove(copy.name())
                : disk.copies().put(copy.name(), version);
        if (old != null && !copy.isExpendable()) {
            invariants.deleted(old.content(), node.name() + (version == null ? " deletes " : " renews ") + copy.name());
        }
    }

    /** As {@code CopyAttempt} and {@code CopyReceiver} do. */
    private final class Attempt {
        private final List<VolumeCopy> group;
        private final Map<String, ObjectNode> reported = new HashMap<>();
        private final Map<String, ObjectNode> facts = new HashMap<>();

        Attempt(List<VolumeCopy> group) {
            this.group = group;
        }

        CompletionStage<Instant> run() {
            return execute(CopyPlan.of(
                            group.stream().map(disk::member).toList(), node.copies(), Instant.MIN, world.instant()))
                    .exceptionallyCompose(failure -> inTurn(
                                    isCurrent() ? group : List.<VolumeCopy>of(), copy -> failed(copy, failure))
                            .thenCompose(_ -> CompletableFuture.failedFuture(failure)));
        }

        private CompletionStage<?> failed(VolumeCopy copy, Throwable failure) {
            return report(
                    copy,
                    CopyPlan.standbyStatus(copy, disk.member(copy).onDisk()).put("message", Failures.text(failure)));
        }

        CompletionStage<Instant> execute(CopyPlan plan) {
            return inTurn(plan.actions(), this::execute).thenApply(_ -> plan.due());
        }

        private CompletionStage<?> execute(CopyAction action) {
            return switch (action) {
                case CopyAction.Refresh(var copies) -> {
                    disk.requireRoom();
                    yield transfer(copies, CopyRunner.this::store);
                }
                case CopyAction.BackUp(var copies) ->
                    transfer(
                            copies,
                            (copy, version) -> invariants.backups(copy.volume()).put(version.millis(), version));
                case CopyAction.FindBackups(var copies) ->
                    soon(() -> copies.forEach(copy -> found(copy, node.backup(copy))));
                case CopyAction.InstallVolume(var copy) -> {
                    requireCurrent();
                    yield node.install(
                            copy,
                            Objects.requireNonNull(disk.copies().get(copy.name()))
                                    .content());
                }
                case CopyAction.DeleteVolume(var copy) -> node.deleteIfElsewhere(copy);
                case CopyAction.MarkExecuted(var copy) ->
                    soon(() -> disk.marks().put(copy.name(), new CopyOnDisk.Executed()));
                case CopyAction.MarkAbandoned(var copy) ->
                    node.isElsewhere(copy.volume()).thenAccept(isElsewhere -> {
                        if (isElsewhere) {
                            disk.marks().put(copy.name(), new CopyOnDisk.Abandoned());
                        }
                    });
                case CopyAction.DeleteFiles(var copy) -> soon(() -> store(copy, null));
                case CopyAction.Report(var copy, var status) ->
                    report(copy, status.deepCopy().setAll(facts.getOrDefault(copy.name(), Json.object())));
            };
        }

        private CompletionStage<Void> soon(Runnable change) {
            return node.work(LONGEST_FLUSH).thenRun(change);
        }

        private void found(VolumeCopy copy, Version version) {
            facts.put(copy.name(), version.state().describe(Json.object()));
        }

        /** All copies arrive, or none. */
        private CompletionStage<Void> transfer(List<VolumeCopy> copies, BiConsumer<VolumeCopy, Version> target) {
            boolean isLocal = copies.getFirst().sourceNode().equals(node.name());
            return (isLocal ? node.read(copies) : receive(copies))
                    .thenCompose(versions -> soon(() -> {
                        for (int i = 0; i < copies.size(); i++) {
                            target.accept(copies.get(i), versions.get(i));
                            found(copies.get(i), versions.get(i));
                        }
                    }));
        }

        private CompletionStage<List<Version>> receive(List<VolumeCopy> copies) {
            return offer(copies).thenCompose(versions -> {
                if (copies.getFirst().purpose() == Purpose.MOVE) {
                    store(copies.getFirst(), null); // it becomes the draft
                }
                return node.work(LONGEST_TRANSFER).thenRun(this::requireSource).thenApply(_ -> versions);
            });
        }

        CompletionStage<List<Version>> offer(List<VolumeCopy> copies) {
            CompletableFuture<List<Version>> offer =
                    requireSource().offer(copies).toCompletableFuture();
            world.after(
                    PEER_TIMEOUT, () -> offer.completeExceptionally(new VolumeFailure("the source does not answer")));
            return node.whileAlive(() -> offer);
        }

        private VolumeProcess requireSource() {
            requireCurrent();
            VolumeProcess source = Objects.requireNonNull(
                            peers.get(group.getFirst().sourceNode()))
                    .process();
            if (!node.isReachable() || !source.isReachable()) {
                throw new VolumeFailure("cannot reach " + source.name());
            }
            return source;
        }

        private void requireCurrent() {
            if (!isCurrent()) {
                throw new VolumeFailure("its VolumeCopy has changed");
            }
        }

        private boolean isCurrent() {
            List<VolumeCopy> copies = node.copies();
            return CopyAgenda.specs(copies)
                            .entrySet()
                            .containsAll(CopyAgenda.specs(group).entrySet())
                    && !CopyPlan.yieldsToMove(group, copies);
        }

        /** Writes only if something differs. */
        private CompletionStage<?> report(VolumeCopy copy, ObjectNode status) {
            ObjectNode before = reported.computeIfAbsent(
                    copy.name(),
                    _ -> copy.tree().path("status") instanceof ObjectNode old ? old.deepCopy() : Json.object());
            if (status.propertyStream()
                    .allMatch(field -> before.path(field.getKey())
                            .asText("")
                            .equals(field.getValue().asText("")))) {
                return completedFuture(null);
            }
            ObjectNode patch = Json.object();
            patch.putObject("metadata").set("uid", copy.tree().at("/metadata/uid"));
            return node.patch(VolumeCopy.key(copy.name()), "status", patch.set("status", status))
                    .thenRun(() -> before.setAll(status));
        }
    }
}
