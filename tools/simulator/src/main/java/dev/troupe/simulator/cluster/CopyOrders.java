package dev.troupe.simulator.cluster;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.VolumeManager.VolumeFailure;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeCopy.Install;
import dev.troupe.protocol.volume.copy.VolumeCopy.Phase;
import dev.troupe.protocol.volume.copy.VolumeCopy.Purpose;
import dev.troupe.protocol.volume.copy.Words;
import dev.troupe.simulator.cluster.Disk.Version;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Executes the VolumeCopies of a node: a model of {@code NodeCopies}, {@code CopyStep} and {@code CopyReceiver}. */
final class CopyOrders {
    private static final Duration NEVER = Duration.ofDays(365);
    private static final Duration FORMER_LOOK = Duration.ofSeconds(5);
    private static final Duration LONGEST_TRANSFER = Duration.ofSeconds(3);
    private static final Duration LONGEST_FLUSH = Duration.ofMillis(300);
    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(20);

    /** @param failures how many attempts in a row have failed for this spec */
    private record Known(JsonNode spec, Duration due, int failures) {}

    private final World world;
    private final VolumeProcess node;
    private final Disk disk;
    private final VolumeInvariants invariants;
    private final Map<String, VolumeMachine> peers;
    private final Map<String, Known> known = new HashMap<>();
    private final Set<String> running = new HashSet<>();

    CopyOrders(World world, VolumeProcess node, VolumeInvariants invariants, Map<String, VolumeMachine> peers) {
        this.world = world;
        this.node = node;
        this.disk = node.disk();
        this.invariants = invariants;
        this.peers = peers;
    }

    /** Starts what is due. */
    void look() {
        Set<String> names = new HashSet<>();
        for (StoredObject order : node.view()
                .list(FeedFilter.of(Resources.VOLUME_COPIES).onNode(node.name()))
                .objects()) {
            String name = order.key().name();
            names.add(name);
            Known last = known.merge(
                    name,
                    new Known(order.view().path("spec"), Duration.ZERO, 0),
                    (old, changed) -> old.spec().equals(changed.spec()) ? old : changed);
            if (last.due().compareTo(world.elapsed()) <= 0 && running.add(name)) {
                attempt(name, last);
            }
        }
        known.keySet().retainAll(names);
    }

    private void attempt(String name, Known last) {
        var _ = node.get(VolumeCopy.key(name))
                .thenApply(VolumeCopy::new)
                .thenCompose(this::execute)
                .whenComplete((pause, failure) -> {
                    running.remove(name);
                    if (failure == null) {
                        known.replace(
                                name,
                                last,
                                new Known(last.spec(), world.elapsed().plus(pause), 0));
                        return;
                    }
                    Throwable cause = Failures.cause(failure);
                    if (!(cause instanceof VolumeFailure || cause instanceof ApiException)) {
                        world.violated("the model of a node works", cause.toString());
                    }
                    boolean isUrgent =
                            Json.text(last.spec(), "install").equals(Words.of(Install.LATEST)) && last.failures() < 100;
                    Duration due = world.elapsed().plusSeconds(isUrgent ? 0 : 1L << Math.min(last.failures(), 6));
                    known.replace(name, last, new Known(last.spec(), due, last.failures() + 1));
                });
    }

    private CompletionStage<Duration> execute(VolumeCopy copy) {
        ObjectNode status = Json.object();
        return completedFuture(copy)
                .thenCompose(_ -> step(copy, status))
                .thenCompose(pause -> report(copy, status).thenApply(_ -> pause))
                .exceptionallyCompose(failure -> {
                    ObjectNode message = Json.object().put("message", Failures.text(failure));
                    return report(copy, isCurrent(copy) ? message : Json.object())
                            .thenCompose(_ -> CompletableFuture.failedFuture(failure));
                });
    }

    /** Returns the pause before the next attempt. */
    private CompletionStage<Duration> step(VolumeCopy copy, ObjectNode status) {
        if (copy.isToBeDiscarded()) {
            return discard(copy).thenApply(_ -> end(status, Phase.DISCARDED));
        }
        boolean hasVolume = disk.volumes().containsKey(copy.volume());
        if (copy.purpose() == Purpose.FORMER) {
            end(status, hasVolume ? Phase.READY : Phase.LOST);
            return completedFuture(FORMER_LOOK);
        }
        boolean isSourceless = copy.sourceNode().isEmpty();
        if (disk.executed().contains(copy.name()) || (isSourceless && copy.purpose() == Purpose.MOVE)) {
            deleteFile(copy);
            boolean isInstalled = hasVolume && !disk.abandoned().contains(copy.name());
            return completedFuture(isInstalled ? end(status, Phase.INSTALLED) : lost(status));
        }
        Version file = disk.copies().get(copy.name());
        boolean isFixed = copy.purpose() == Purpose.SNAPSHOT
                || (copy.purpose() == Purpose.STANDBY && copy.install() == Install.AS_IT_IS);
        boolean wasComplete = copy.phase() == Phase.READY || copy.phase() == Phase.LOST;
        if (file == null && (isSourceless || (isFixed && (wasComplete || copy.install() == Install.AS_IT_IS)))) {
            return completedFuture(lost(status));
        }
        boolean follows = copy.interval().isPositive() && copy.install() == Install.NOT_YET;
        CompletionStage<Version> newest =
                file == null || follows || copy.install() == Install.LATEST ? refresh(copy) : completedFuture(file);
        return newest.thenCompose(version -> {
            status.put("sizeBytes", 1024);
            if (version.millis() != Version.INCONSISTENT) {
                status.put("contentTime", Instant.ofEpochMilli(version.millis()).toString());
            }
            if (copy.install() == Install.NOT_YET) {
                end(status, Phase.READY);
                return completedFuture(follows ? copy.interval() : NEVER);
            }
            requireCurrent(copy);
            return node.install(copy, version.content())
                    .thenCompose(_ -> markExecuted(copy))
                    .thenRun(() -> deleteFile(copy))
                    .thenApply(_ -> end(status, Phase.INSTALLED));
        });
    }

    private static Duration end(ObjectNode status, Phase phase) {
        status.put("phase", Words.of(phase)).putNull("message");
        return NEVER;
    }

    private static Duration lost(ObjectNode status) {
        status.put("phase", Words.of(Phase.LOST)).put("message", "the node does not have this content");
        return Duration.ofMinutes(1);
    }

    private CompletionStage<Version> refresh(VolumeCopy copy) {
        CompletionStage<Version> content = copy.sourceNode().equals(node.name()) ? node.read(copy) : receive(copy);
        return content.thenCompose(version -> node.work(LONGEST_FLUSH).thenApply(_ -> {
            Version old = disk.copies().put(copy.name(), version);
            if (old != null) {
                invariants.deleted(old.content(), node.name() + " renews " + copy.name());
            }
            return version;
        }));
    }

    private CompletionStage<Version> receive(VolumeCopy copy) {
        VolumeProcess source =
                Objects.requireNonNull(peers.get(copy.sourceNode())).process();
        requireTransfer(copy, source);
        CompletableFuture<Version> offer =
                source.offer(copy.name(), copy.install() == Install.LATEST).toCompletableFuture();
        world.after(PEER_TIMEOUT, () -> offer.completeExceptionally(new VolumeFailure("the source does not answer")));
        return node.whileAlive(() -> offer).thenCompose(version -> {
            if (copy.purpose() == Purpose.MOVE) {
                deleteFile(copy); // it becomes the draft
            }
            return node.work(LONGEST_TRANSFER).thenApply(_ -> {
                requireTransfer(copy, source);
                return version;
            });
        });
    }

    private void requireTransfer(VolumeCopy copy, VolumeProcess source) {
        requireCurrent(copy);
        if (!node.isReachable() || !source.isReachable()) {
            throw new VolumeFailure("cannot reach " + source.name());
        }
    }

    private CompletionStage<Void> discard(VolumeCopy copy) {
        deleteFile(copy);
        boolean isExecuted = disk.executed().contains(copy.name());
        if (copy.purpose() == Purpose.MOVE && isExecuted) {
            return node.isElsewhere(copy.volume()).thenAccept(isElsewhere -> {
                if (isElsewhere) {
                    disk.abandoned().add(copy.name());
                }
            });
        }
        return copy.purpose() == Purpose.FORMER && !isExecuted
                ? node.deleteIfElsewhere(copy.volume()).thenCompose(_ -> markExecuted(copy))
                : completedFuture(null);
    }

    private CompletionStage<Void> markExecuted(VolumeCopy copy) {
        return node.work(LONGEST_FLUSH).thenRun(() -> disk.executed().add(copy.name()));
    }

    private void deleteFile(VolumeCopy copy) {
        Version old = disk.copies().remove(copy.name());
        if (old != null) {
            invariants.deleted(old.content(), node.name() + " deletes " + copy.name());
        }
    }

    private void requireCurrent(VolumeCopy copy) {
        if (!isCurrent(copy)) {
            throw new VolumeFailure("its order has changed");
        }
    }

    private boolean isCurrent(VolumeCopy copy) {
        long revision = copy.tree().at("/metadata/resourceVersion").asLong();
        return node.view()
                .find(VolumeCopy.key(copy.name()))
                .filter(order -> order.revision() < revision
                        || order.view().path("spec").equals(copy.tree().path("spec")))
                .isPresent();
    }

    /** Writes only if something differs. */
    private CompletionStage<?> report(VolumeCopy copy, ObjectNode status) {
        JsonNode before = copy.tree().path("status");
        if (status.propertyStream()
                .allMatch(field -> before.path(field.getKey())
                        .asText("")
                        .equals(field.getValue().asText("")))) {
            return completedFuture(null);
        }
        ObjectNode patch = Json.object();
        patch.putObject("metadata").set("uid", copy.tree().at("/metadata/uid"));
        return node.patch(VolumeCopy.key(copy.name()), "status", patch.set("status", status));
    }
}
