package dev.troupe.storage.binder;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.api.view.VolumeView;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.journal.Reason;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.PodClaims;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;

/** Creates the claims of pods' ephemeral volumes. They belong to the pod and are deleted with it. */
public final class EphemeralVolumeController implements Reconciler<ResourceKey> {
    private static final String COMPONENT = "ephemeral-volume-controller";

    private final Controller.Context context;
    private final ObjectWriter writer;

    /** Pods with ephemeral volumes. */
    private final Map<ResourceKey, StoredObject> waiting = new HashMap<>();

    private EphemeralVolumeController(Controller.Context context) {
        this.context = context;
        this.writer = new ObjectWriter(context, COMPONENT);
    }

    public static Behavior<ReconcileLoop.Message> create(Controller.Context context) {
        return ReconcileLoop.create(context, new EphemeralVolumeController(context));
    }

    @Override
    public List<FeedFilter> watched() {
        return List.of(FeedFilter.of(Resources.PODS).matching(EphemeralVolumeController::mayConcern));
    }

    /** Parsing every change of every pod would cost more. The text may also be in another field. */
    private static boolean mayConcern(StoredObject pod) {
        return pod.mentions("\"ephemeral\":{");
    }

    @Override
    public void changed(Change change, Consumer<ResourceKey> queue) {
        StoredObject pod = change.object();
        if (change.type() == Change.Type.DELETED
                || pod.header().terminating()
                || ephemeral(pod).isEmpty()) {
            waiting.remove(pod.key());
        } else {
            waiting.put(pod.key(), pod);
            queue.accept(pod.key());
        }
    }

    private static List<VolumeView> ephemeral(StoredObject pod) {
        return pod.asPod().spec().volumes().stream()
                .filter(VolumeView::isEphemeral)
                .toList();
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(ResourceKey key) {
        StoredObject pod = waiting.get(key);
        if (pod == null) {
            return ReconcileResult.nothing();
        }
        List<CompletionStage<ReconcileResult>> writes = new ArrayList<>();
        for (VolumeView volume : ephemeral(pod)) {
            writes.add(create(pod, volume));
        }
        return ReconcileResult.all(writes);
    }

    private CompletionStage<ReconcileResult> create(StoredObject pod, VolumeView volume) {
        String name = PodClaims.ephemeral(pod.key().name(), volume.name());
        ResourceKey key =
                new ResourceKey(Resources.PERSISTENT_VOLUME_CLAIMS, pod.key().namespace(), name);
        StoredObject existing = context.feed().find(key).orElse(null);
        if (existing != null) {
            if (!PodClaims.isOwned(existing.header(), pod.header().uid())) {
                String why = PodClaims.notOwned(key.namespace(), name, pod.key().name());
                context.events().record(pod, "", "Warning", "FailedBinding", "ephemeral volume: " + why, COMPONENT);
            }
            return ReconcileResult.nothing();
        }
        JsonNode template = volume.copyVolumeClaimTemplate();
        ObjectNode claim = Json.object().put("apiVersion", "v1").put("kind", "PersistentVolumeClaim");
        ObjectNode metadata = claim.putObject("metadata").put("name", name).put("namespace", key.namespace());
        ObjectMetaView given = ObjectMetaView.of(template);
        if (!given.labels().isEmpty()) {
            metadata.set("labels", given.copyLabels());
        }
        if (!given.annotations().isEmpty()) {
            metadata.set("annotations", given.copyAnnotations());
        }
        metadata.putArray("ownerReferences")
                .addObject()
                .put("apiVersion", "v1")
                .put("kind", "Pod")
                .put("name", pod.key().name())
                .put("uid", pod.header().uid())
                .put("controller", true)
                .put("blockOwnerDeletion", true);
        claim.set("spec", template.path("spec"));
        return ReconcileResult.of(writer.because(Reason.BELONGS.at(pod)).create(key, claim));
    }
}
