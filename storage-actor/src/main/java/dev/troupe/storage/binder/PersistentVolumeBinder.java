package dev.troupe.storage.binder;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.Warnings;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.history.KeepSettings;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.KeptVolume;
import dev.troupe.protocol.volume.LocalVolumes;
import dev.troupe.protocol.volume.SizeLimit;
import dev.troupe.protocol.volume.binding.Claim;
import dev.troupe.protocol.volume.binding.StorageClass;
import dev.troupe.protocol.volume.binding.Volume;
import dev.troupe.storage.plan.VolumeContent;
import dev.troupe.storage.plan.VolumeHolder;
import dev.troupe.storage.plan.VolumePhase;
import dev.troupe.storage.snapshot.FeedObjects;
import dev.troupe.storage.snapshot.plan.CopySteps;
import dev.troupe.storage.snapshot.plan.DataSource;
import dev.troupe.storage.snapshot.plan.SnapshotView;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;

/**
 * Binds claims to volumes, and releases volumes whose claims are deleted. Each reconciliation does at most one write, and
 * the next one continues from the result. So a crash between two writes leaves nothing to repair: a volume that names its
 * claim is reserved, and the next binder completes the binding.
 */
public final class PersistentVolumeBinder implements Reconciler<ResourceKey> {
    private final BindingWriter writer;
    private final HelperPods helpers;
    private final VolumeProvisioner provisioner;
    private final VolumeReclaimer reclaimer;
    private final KeptVolumes kept;
    private final CreatedVolumes created = new CreatedVolumes();
    private final Map<ResourceKey, Claim> claims = new HashMap<>();
    private final Map<String, Volume> volumes = new TreeMap<>();
    private final Map<String, StorageClass> classes = new HashMap<>();
    private final Map<String, StorageNode> nodes = new TreeMap<>();

    /** The claims that wait for the content of a snapshot or of another claim. */
    private final Set<ResourceKey> unfilled = new HashSet<>();

    private PersistentVolumeBinder(
            Controller.Context context, @Nullable Duration keep, Supplier<Duration> clusterTime) {
        this.writer = new BindingWriter(context);
        this.helpers = new HelperPods(context.clock(), writer);
        this.provisioner = new VolumeProvisioner(writer, helpers, nodes, new FeedObjects(context.feed(), _ -> {}));
        this.kept = new KeptVolumes(context, writer, keep, clusterTime);
        this.reclaimer = new VolumeReclaimer(writer, helpers, kept);
    }

    /**
     * Creates a binder that keeps no additional volumes. Those that are already kept stay for their retention period.
     */
    public static Behavior<ReconcileLoop.Message> create(Controller.Context context) {
        return ReconcileLoop.create(context, new PersistentVolumeBinder(context, null, () -> Duration.ZERO));
    }

    /**
     * @param keep how long local volumes stay after the deletion of their claims; null for the cluster's stored time
     * @param node this one; a longer time of another control node counts
     */
    public static Behavior<ReconcileLoop.Message> create(
            Controller.Context context, @Nullable Duration keep, String node) {
        Supplier<Duration> clusterTime =
                () -> new KeepSettings(null, keep).toStore(context.feed(), node).volumes();
        return ReconcileLoop.create(context, new PersistentVolumeBinder(context, keep, clusterTime));
    }

    @Override
    public List<FeedFilter> watched() {
        return List.of(
                FeedFilter.of(Resources.NODES),
                FeedFilter.of(Resources.STORAGE_CLASSES),
                FeedFilter.of(Resources.PERSISTENT_VOLUMES),
                FeedFilter.of(Resources.PERSISTENT_VOLUME_CLAIMS),
                FeedFilter.of(Resources.VOLUME_COPIES).matching(CopySteps::isOwn),
                FeedFilter.of(SnapshotView.RESOURCE),
                HelperPods.watched());
    }

    @Override
    public void changed(Change change, Consumer<ResourceKey> queue) {
        StoredObject object = change.object();
        boolean deleted = change.type() == Change.Type.DELETED;
        switch (object.key().resource()) {
            case Resources.NODES -> {
                StorageNode node = StorageNode.of(object);
                boolean same = deleted
                        ? nodes.remove(object.key().name()) == null
                        : node.equals(nodes.put(object.key().name(), node));
                if (!same) {
                    queuePending(queue);
                }
                created.nodeChanged(object, deleted).stream()
                        .filter(volumes::containsKey)
                        .forEach(name -> queue.accept(ResourceKey.clusterScoped(Resources.PERSISTENT_VOLUMES, name)));
            }
            case Resources.STORAGE_CLASSES -> {
                if (deleted) {
                    classes.remove(object.key().name());
                } else {
                    classes.put(object.key().name(), StorageClass.of(object));
                }
                queuePending(queue);
            }
            case Resources.PERSISTENT_VOLUMES -> volumeChanged(object, deleted, queue);
            case Resources.PODS -> helperChanged(helpers.changed(object, deleted), queue);
            case Resources.VOLUME_COPIES, SnapshotView.RESOURCE -> unfilled.forEach(queue);
            default -> claimChanged(object, deleted, queue);
        }
    }

    private void helperChanged(String volume, Consumer<ResourceKey> queue) {
        queue.accept(ResourceKey.clusterScoped(Resources.PERSISTENT_VOLUMES, volume));
        claims.values().stream()
                .filter(claim -> NewVolume.name(claim).equals(volume))
                .forEach(claim -> queue.accept(claim.object().key()));
    }

    private void volumeChanged(StoredObject object, boolean deleted, Consumer<ResourceKey> queue) {
        queue.accept(object.key());
        Volume volume = Volume.of(object);
        Volume before = deleted ? volumes.remove(volume.name()) : volumes.put(volume.name(), volume);
        if (before != null) {
            queueClaim(before, queue);
        }
        queueClaim(volume, queue);
        unfilled.forEach(queue);
        if (deleted) {
            kept.forget(volume);
        } else if (volume.claim() == null && VolumePhase.of(volume) == VolumePhase.AVAILABLE) {
            queuePending(queue);
        } else if (KeptVolume.of(volume).isPresent()) {
            claims.values().stream()
                    .filter(Claim::awaitsKeptVolume)
                    .forEach(claim -> queue.accept(claim.object().key()));
        }
    }

    private static void queueClaim(Volume volume, Consumer<ResourceKey> queue) {
        Volume.ClaimReference claim = volume.claim();
        if (claim != null) {
            queue.accept(new ResourceKey(Resources.PERSISTENT_VOLUME_CLAIMS, claim.namespace(), claim.name()));
        }
    }

    private void claimChanged(StoredObject object, boolean deleted, Consumer<ResourceKey> queue) {
        queue.accept(object.key());
        Claim claim = Claim.of(object);
        unfilled.remove(object.key());
        if (!deleted && !claim.bound() && DataSource.named(object).isPresent()) {
            unfilled.add(object.key());
        }
        unfilled.forEach(queue);
        if (deleted) {
            claims.remove(object.key());
            kept.claimDeleted(claim, volumes.get(claim.volumeName()));
            queue.accept(ResourceKey.clusterScoped(Resources.PERSISTENT_VOLUMES, NewVolume.name(claim)));
        } else {
            claims.put(object.key(), claim);
        }
        volumes.values().stream()
                .filter(volume -> volume.name().equals(claim.volumeName()) || volume.isFor(claim))
                .forEach(volume -> queue.accept(volume.object().key()));
    }

    private void queuePending(Consumer<ResourceKey> queue) {
        claims.values().stream()
                .filter(claim -> !claim.bound())
                .forEach(claim -> queue.accept(claim.object().key()));
    }

    /** Without its claim a volume would be reclaimed, and without its volume a claim would be lost. */
    @Override
    public boolean dependsOn(ResourceKey key, StoredObject unreadable) {
        Volume volume = key.namespace().isEmpty() ? volumes.get(key.name()) : null;
        boolean isItsClaim = volume != null
                && volume.claim() instanceof Volume.ClaimReference reference
                && reference.uid().equals(unreadable.header().uid());
        boolean isItsVolume = claims.get(key) instanceof Claim claim
                && claim.volumeName().equals(unreadable.key().name());
        return key.equals(unreadable.key()) || isItsClaim || isItsVolume;
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(ResourceKey key) {
        if (key.resource().equals(Resources.PERSISTENT_VOLUMES)) {
            Volume volume = volumes.get(key.name());
            return volume == null ? forget(key.name()) : reconcile(volume);
        }
        Claim claim = claims.get(key);
        if (claim == null) {
            writer.forget(key);
            return ReconcileResult.nothing();
        }
        if (claim.object().header().terminating() && !claim.bound()) {
            return ReconcileResult.nothing();
        }
        if (claim.awaitsKeptVolume()) {
            return volumes.values().stream()
                    .filter(volume ->
                            volume.isFor(claim) && !volume.object().header().terminating())
                    .findFirst()
                    .map(volume -> bind(claim, volume))
                    .orElseGet(() -> kept.giveBack(claim, volumes.values()));
        }
        return claim.bound() ? reconcileBound(claim) : reconcilePending(claim);
    }

    /** No volume has this name. Its claim may have been deleted while a pod created its directory. */
    private CompletionStage<ReconcileResult> forget(String volume) {
        return claims.values().stream().anyMatch(claim -> NewVolume.name(claim).equals(volume))
                ? ReconcileResult.nothing()
                : helpers.stop(HelperPods.Task.CREATE, volume);
    }

    /** A claim that lost its volume becomes Lost, and never gets another one. */
    private CompletionStage<ReconcileResult> reconcileBound(Claim claim) {
        Volume volume = volumes.get(claim.volumeName());
        if (claim.volumeName().isEmpty()) {
            return writer.lost(
                    claim,
                    "ClaimLost",
                    "Bound claim has lost reference to PersistentVolume. Data on the volume is lost!");
        }
        if (volume == null) {
            return writer.lost(
                    claim, "ClaimLost", "Bound claim has lost its PersistentVolume. Data on the volume is lost!");
        }
        if (volume.claim() != null && !volume.isFor(claim)) {
            return writer.lost(
                    claim, "ClaimMisbound", "Two claims are bound to the same volume, this one is bound incorrectly");
        }
        return bind(claim, volume);
    }

    private CompletionStage<ReconcileResult> reconcilePending(Claim claim) {
        if (!claim.volumeName().isEmpty()) {
            return reconcileNamed(claim);
        }
        Optional<StorageClass> defaultClass =
                claim.className() == null ? StorageClass.defaultOf(classes.values().stream()) : Optional.empty();
        if (defaultClass.isPresent()) {
            return writer.setClass(claim, defaultClass.get().name());
        }
        StorageClass storageClass = classes.get(claim.className(""));
        boolean isNodeGone = !claim.selectedNode().isEmpty() && !nodes.containsKey(claim.selectedNode());
        boolean waits = storageClass != null
                && storageClass.waitsForConsumer()
                && (claim.selectedNode().isEmpty() || isNodeGone);
        Optional<Volume> match = claim.match(volumes.values(), waits, labels(claim.selectedNode()));
        if (match.isPresent()) {
            return bind(claim, match.get());
        }
        if (storageClass != null) {
            writer.warn(
                    claim,
                    Warnings.join(
                            LocalVolumes.warnings(claim.object().view(), storageClass),
                            SizeLimit.problems(claim.object().metadata().annotation(SizeLimit.KEY))));
        }
        if (isNodeGone) {
            return writer.unselectNode(claim);
        }
        if (waits) {
            return writer.pending(
                    claim, "Normal", "WaitForFirstConsumer", "waiting for first consumer to be created before binding");
        }
        if (claim.className("").isEmpty()) {
            return writer.pending(
                    claim,
                    "Normal",
                    "FailedBinding",
                    "no persistent volumes available for this claim and no storage class is set");
        }
        return provisioner.provision(claim, storageClass);
    }

    private @Nullable Map<String, String> labels(String name) {
        StorageNode node = nodes.get(name);
        return node == null ? null : node.labels();
    }

    /** The claim names its volume itself. */
    private CompletionStage<ReconcileResult> reconcileNamed(Claim claim) {
        Volume volume = volumes.get(claim.volumeName());
        if (volume == null) {
            return writer.pending(
                    claim, "Warning", "FailedBinding", "volume \"" + claim.volumeName() + "\" does not exist");
        }
        if (volume.claim() != null && !volume.isFor(claim)) {
            return writer.pending(
                    claim,
                    "Warning",
                    "FailedBinding",
                    "volume \"" + volume.name() + "\" already bound to a different claim.");
        }
        // If both name each other, whoever may write volumes has agreed to their differences.
        String problem = volume.isFor(claim) ? "" : claim.satisfies(volume);
        return problem.isEmpty()
                ? bind(claim, volume)
                : writer.pending(
                        claim,
                        "Warning",
                        "VolumeMismatch",
                        "Cannot bind to requested volume \"" + volume.name() + "\": " + problem);
    }

    /** The first write that is missing. The volume comes first, because it can name only one claim. */
    private CompletionStage<ReconcileResult> bind(Claim claim, Volume volume) {
        Volume.ClaimReference reference = volume.claim();
        if (reference == null || reference.uid().isEmpty()) {
            return writer.reserve(volume, claim);
        }
        Optional<CompletionStage<ReconcileResult>> noted = kept.noteUse(volume, claim);
        if (noted.isPresent()) {
            return noted.get();
        }
        if (VolumePhase.of(volume) != VolumePhase.BOUND) {
            JsonNode tree = volume.object().view();
            // Without the annotation, nodes would not wait for their turn.
            return VolumeHolder.isNeeded(tree) && VolumeHolder.of(tree).isEmpty()
                    ? writer.holder(volume.object(), VolumeHolder.NOBODY)
                    : writer.phase(volume, VolumePhase.BOUND);
        }
        if (!claim.bound() || claim.volumeName().isEmpty()) {
            return writer.nameVolume(claim, volume);
        }
        if (volume.provisioner().equals(LocalVolumes.DRIVER)
                && wantsOtherSize(claim, volume)
                && Optional.ofNullable(classes.get(volume.className()))
                        .filter(StorageClass::isExpandable)
                        .isPresent()) {
            return writer.expand(volume, claim);
        }
        return writer.bound(claim, volume);
    }

    /**
     * Whether the claim requests a larger size, or reduces its request during an expansion that is incomplete and may
     * be impossible.
     */
    private static boolean wantsOtherSize(Claim claim, Volume volume) {
        Quantity given = Quantity.parseOrNull(
                claim.object().tree().at("/status/capacity/storage").asText());
        int change = claim.request().compareTo(volume.capacity());
        return change > 0 || (change < 0 && given != null && claim.request().compareTo(given) > 0);
    }

    private CompletionStage<ReconcileResult> reconcile(Volume volume) {
        Volume.ClaimReference reference = volume.claim();
        if (reference == null || reference.uid().isEmpty()) {
            // A recycler that is left must not start once the volume has a new owner.
            return ReconcileResult.all(List.of(
                    helpers.stop(HelperPods.Task.RECYCLE, volume.name()),
                    VolumePhase.of(volume) == VolumePhase.AVAILABLE
                            ? ReconcileResult.nothing()
                            : writer.phase(volume, VolumePhase.AVAILABLE)));
        }
        Claim claim = claims.get(
                new ResourceKey(Resources.PERSISTENT_VOLUME_CLAIMS, reference.namespace(), reference.name()));
        if (claim == null || !volume.isFor(claim)) {
            return reclaimer.reclaim(volume);
        }
        boolean elsewhere = !claim.volumeName().isEmpty() && !claim.volumeName().equals(volume.name());
        if (!elsewhere && created.isUnrecorded(volume)) {
            return writer.annotate(volume, Json.object().put(VolumeContent.KEY, VolumeContent.CREATED));
        }
        if (!elsewhere) {
            // The claim's reconciliation completes the binding.
            return helpers.stop(HelperPods.Task.RECYCLE, volume.name());
        }
        return !volume.provisioner().isEmpty() && volume.policy().equals("Delete")
                ? reclaimer.reclaim(volume)
                : writer.unbind(volume);
    }
}
