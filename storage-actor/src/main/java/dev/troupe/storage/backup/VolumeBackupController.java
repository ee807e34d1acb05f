package dev.troupe.storage.backup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.binding.Volume;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeHome;
import dev.troupe.protocol.volume.copy.VolumePolicy;
import dev.troupe.storage.backup.BackupPlan.Write;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;

/** Executes the {@link BackupPlan} of each local volume, and warns of old backups. A key is the name of a PersistentVolume. */
public final class VolumeBackupController implements Reconciler<String> {
    private static final String COMPONENT = "volume-backup-controller";
    private static final Duration LOOK_EVERY = Duration.ofMinutes(1);
    private static final Duration WARN_EVERY = Duration.ofMinutes(30);

    private final Controller.Context context;
    private final ObjectWriter writer;
    private final long restored;
    private final Map<String, Volume> volumes = new HashMap<>();
    private final Map<String, BackupNode> nodes = new HashMap<>();
    private final Map<ResourceKey, StoredObject> restorations = new HashMap<>();

    /** By volume and name. */
    private final Map<String, Map<String, VolumeCopy>> copies = new HashMap<>();

    private final Map<String, Instant> warned = new HashMap<>();

    private VolumeBackupController(Controller.Context context, long restored) {
        this.context = context;
        this.writer = new ObjectWriter(context, COMPONENT);
        this.restored = restored;
    }

    /** @param restored see {@link RestoredCluster#revision} */
    public static Behavior<ReconcileLoop.Message> create(Controller.Context context, long restored) {
        return ReconcileLoop.create(context, new VolumeBackupController(context, restored));
    }

    @Override
    public List<FeedFilter> watched() {
        return Stream.of(
                        Resources.PERSISTENT_VOLUMES,
                        Resources.PERSISTENT_VOLUME_CLAIMS,
                        Resources.STORAGE_CLASSES,
                        Resources.NODES,
                        Resources.VOLUME_COPIES,
                        Resources.VOLUME_OPERATIONS)
                .map(FeedFilter::of)
                .toList();
    }

    @Override
    public void changed(Change change, Consumer<String> queue) {
        StoredObject object = change.object();
        String name = object.key().name();
        boolean exists = change.type() != Change.Type.DELETED;
        JsonNode spec = object.view().path("spec");
        switch (object.key().resource()) {
            case Resources.PERSISTENT_VOLUMES -> {
                volumes.compute(name, (_, _) -> exists && VolumeHome.isLocal(object.view()) ? Volume.of(object) : null);
                queue.accept(name);
            }
            case Resources.PERSISTENT_VOLUME_CLAIMS -> queue.accept(Json.text(spec, "volumeName"));
            case Resources.VOLUME_COPIES -> copyChanged(new VolumeCopy(object.view()), exists, queue);
            case Resources.VOLUME_OPERATIONS -> {
                if (Json.text(spec, "type").equals("Restore")) {
                    restorations.compute(object.key(), (_, _) -> exists ? object : null);
                    context.feed()
                            .find(claimOf(object))
                            .ifPresent(
                                    claim -> queue.accept(Json.text(claim.view().path("spec"), "volumeName")));
                }
            }
            case Resources.NODES -> {
                BackupNode before = nodes.get(name);
                BackupNode after =
                        exists ? BackupNode.of(object, before, context.clock().instant()) : null;
                nodes.compute(name, (_, _) -> after);
                if (!Objects.equals(before, after)) {
                    volumes.keySet().forEach(queue);
                }
            }
            default -> volumes.keySet().forEach(queue);
        }
    }

    private void copyChanged(VolumeCopy copy, boolean exists, Consumer<String> queue) {
        if (BackupPlan.isOwn(copy)) {
            Map<String, VolumeCopy> ofVolume = copies.computeIfAbsent(copy.volume(), _ -> new HashMap<>());
            ofVolume.compute(copy.name(), (_, _) -> exists ? copy : null);
            if (ofVolume.isEmpty()) {
                copies.remove(copy.volume());
                warned.remove(copy.volume());
            }
            queue.accept(copy.volume());
        }
    }

    private static ResourceKey claimOf(StoredObject operation) {
        String name = Json.text(operation.view().path("spec"), "claimName");
        return new ResourceKey(
                Resources.PERSISTENT_VOLUME_CLAIMS, operation.key().namespace(), name);
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(String volume) {
        BackupPlan.Subject subject = subject(volumes.get(volume));
        List<VolumeCopy> own = List.copyOf(copies.getOrDefault(volume, Map.of()).values());
        Instant now = context.clock().instant();
        BackupPlan plan = new BackupPlan(subject, own, nodes, context.feed().head(), restored, now);
        Optional<Write> write = plan.next();
        if (write.isPresent()) {
            return execute(write.get());
        }
        if (subject != null && nodes.values().stream().anyMatch(BackupNode::hasArchive)) {
            plan.current().filter(order -> order.isTooOld(now)).ifPresent(order -> warn(subject.claim(), order, now));
        }
        return CompletableFuture.completedFuture(ReconcileResult.again(own.isEmpty() ? null : LOOK_EVERY));
    }

    private BackupPlan.@Nullable Subject subject(@Nullable Volume volume) {
        Volume.ClaimReference reference = volume == null ? null : volume.claim();
        if (volume == null || reference == null) {
            return null;
        }
        ResourceKey key = new ResourceKey(Resources.PERSISTENT_VOLUME_CLAIMS, reference.namespace(), reference.name());
        StoredObject claim = context.feed().find(key).orElse(null);
        if (claim == null || !claim.header().uid().equals(reference.uid())) {
            return null;
        }
        Optional<Map<String, String>> ofClass = context.feed()
                .find(ResourceKey.clusterScoped(Resources.STORAGE_CLASSES, volume.className()))
                .map(found -> found.metadata().annotations());
        Map<String, String> ofClaim = claim.metadata().annotations();
        VolumePolicy policy = new VolumePolicy(ofClaim, ofClass.orElse(Map.of()));
        boolean isStated =
                ofClass.isPresent() || volume.className().isEmpty() || ofClaim.containsKey(VolumePolicy.BACKUP);
        return new BackupPlan.Subject(
                volume.object(),
                claim,
                policy,
                isStated && !policy.isMalformed(VolumePolicy.BACKUP),
                restorations.values().stream()
                        .filter(operation -> claimOf(operation).equals(key))
                        .toList());
    }

    private CompletionStage<ReconcileResult> execute(Write write) {
        return ReconcileResult.of(
                switch (write) {
                    case Write.Create(var key, var object) -> writer.create(key, object);
                    case Write.Patch(var key, var patch) -> writer.merge(key, patch);
                    case Write.Delete(var copy) ->
                        writer.delete(
                                VolumeCopy.key(copy.name()),
                                ObjectMetaView.of(copy.tree()).uid());
                });
    }

    private void warn(StoredObject claim, VolumeCopy order, Instant now) {
        if (now.isBefore(warned.getOrDefault(order.volume(), Instant.EPOCH).plus(WARN_EVERY))) {
            return;
        }
        warned.put(order.volume(), now);
        String age = order.contentTime()
                .map(time -> "the volume's last backup is from " + time)
                .orElse("node " + order.node() + " has made no backup of the volume yet");
        BackupNode node = nodes.get(order.node());
        String cause = node != null && node.isReady() ? order.message() : "node " + order.node() + " is not ready";
        context.events()
                .record(claim, "", "Warning", "BackupTooOld", cause.isEmpty() ? age : age + ": " + cause, COMPONENT);
    }
}
