package dev.troupe.storage.binder;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.PodView;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.PodClaims;
import dev.troupe.storage.plan.VolumePhase;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Keeps deleted claims while pods use them, deleted volumes while they are bound, and deleted VolumeAttributesClasses while
 * one of both has them: by a finalizer of each. It also keeps the {@link UnusedCondition} of claims.
 */
public final class VolumeProtection implements Reconciler<ResourceKey> {
    private final ObjectWriter claimWriter;
    private final ObjectWriter volumeWriter;
    private final ObjectWriter classWriter;
    private final VolumeDeletionNotices notices;
    private final AttributesClassUse classes = new AttributesClassUse();
    private final Map<ResourceKey, StoredObject> terminating = new HashMap<>();
    private final PodsOfClaims usersOnNodes = new PodsOfClaims();
    private final UnusedCondition unused;

    private VolumeProtection(Controller.Context context) {
        this.claimWriter = new ObjectWriter(context, "pvc-protection-controller");
        this.volumeWriter = new ObjectWriter(context, "pv-protection-controller");
        this.classWriter = new ObjectWriter(context, "volumeattributesclass-protection-controller");
        this.notices = new VolumeDeletionNotices(volumeWriter);
        this.unused = new UnusedCondition(claimWriter, context.clock());
    }

    public static Behavior<ReconcileLoop.Message> create(Controller.Context context) {
        return ReconcileLoop.create(context, new VolumeProtection(context));
    }

    @Override
    public List<FeedFilter> watched() {
        return List.of(
                FeedFilter.of(Resources.PODS).matching(PodClaims::mayExist),
                FeedFilter.of(Resources.NODES),
                FeedFilter.of(Resources.PERSISTENT_VOLUMES),
                FeedFilter.of(Resources.PERSISTENT_VOLUME_CLAIMS),
                FeedFilter.of(Resources.VOLUME_ATTRIBUTES_CLASSES));
    }

    @Override
    public void changed(Change change, Consumer<ResourceKey> queue) {
        StoredObject object = change.object();
        boolean deleted = change.type() == Change.Type.DELETED;
        if (object.key().resource().equals(Resources.PODS)) {
            podChanged(object, deleted, queue);
            return;
        }
        if (object.key().resource().equals(Resources.NODES)) {
            notices.nodeChanged(object, deleted);
            return;
        }
        if (object.key().resource().equals(Resources.PERSISTENT_VOLUME_CLAIMS)) {
            unused.claimChanged(object, deleted, queue);
        }
        if (!object.key().resource().equals(Resources.VOLUME_ATTRIBUTES_CLASSES)) {
            classes.changed(object, deleted)
                    .forEach(
                            name -> queue.accept(ResourceKey.clusterScoped(Resources.VOLUME_ATTRIBUTES_CLASSES, name)));
        }
        if (deleted || !object.header().terminating()) {
            terminating.remove(object.key());
        } else {
            terminating.put(object.key(), object);
            queue.accept(object.key());
        }
    }

    /** A pod on a node uses its claims until it has ended. */
    private void podChanged(StoredObject pod, boolean deleted, Consumer<ResourceKey> queue) {
        Set<ResourceKey> claims = deleted ? Set.of() : claims(pod);
        usersOnNodes.put(pod.key(), pod.header().nodeName().isEmpty() ? Set.of() : claims, queue);
        unused.podChanged(pod.key(), claims, queue);
    }

    private static Set<ResourceKey> claims(StoredObject pod) {
        PodView view = pod.asPod();
        Set<ResourceKey> claims = new HashSet<>();
        if (!view.status().isFinished()) {
            PodClaims.of(pod.key().name(), view.spec())
                    .forEach(name -> claims.add(new ResourceKey(
                            Resources.PERSISTENT_VOLUME_CLAIMS, pod.key().namespace(), name)));
        }
        return claims;
    }

    /** A pod whose claims are unknown may use any of its namespace. */
    @Override
    public boolean dependsOn(ResourceKey key, StoredObject unreadable) {
        ResourceKey other = unreadable.key();
        return key.equals(other)
                || (other.resource().equals(Resources.PODS) && other.namespace().equals(key.namespace()));
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(ResourceKey key) {
        StoredObject object = terminating.get(key);
        if (object == null) {
            return unused.reconcile(key);
        }
        return switch (key.resource()) {
            case Resources.PERSISTENT_VOLUME_CLAIMS ->
                usersOnNodes.isUsed(key)
                        ? ReconcileResult.nothing()
                        : release(object, PodClaims.FINALIZER, claimWriter);
            case Resources.VOLUME_ATTRIBUTES_CLASSES ->
                classes.isUsed(key.name())
                        ? ReconcileResult.nothing()
                        : release(object, ProtectedStrategy.CLASS_FINALIZER, classWriter);
            default -> releaseVolume(object);
        };
    }

    private CompletionStage<ReconcileResult> releaseVolume(StoredObject volume) {
        if (VolumePhase.of(volume.tree()) == VolumePhase.BOUND) {
            return ReconcileResult.nothing();
        }
        return notices.write(volume)
                .thenCompose(told -> told.failed()
                        ? CompletableFuture.completedFuture(told)
                        : release(volume, ProtectedStrategy.VOLUME_FINALIZER, volumeWriter));
    }

    private static CompletionStage<ReconcileResult> release(
            StoredObject object, String finalizer, ObjectWriter writer) {
        List<String> finalizers = object.metadata().finalizers();
        if (!finalizers.contains(finalizer)) {
            return ReconcileResult.nothing();
        }
        ObjectNode patch = BindingWriter.patch(object);
        ArrayNode rest = Json.child(patch, "metadata").putArray("finalizers");
        finalizers.stream().filter(name -> !name.equals(finalizer)).forEach(rest::add);
        return ReconcileResult.of(writer.merge(object.key(), patch));
    }
}
