package dev.troupe.storage.binder;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.LocalVolumes;
import dev.troupe.protocol.volume.PodClaims;
import dev.troupe.storage.plan.CsiVolumeSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;

/**
 * Asks CSI drivers to attach volumes to the nodes of their pods, and to detach them: it creates and deletes
 * VolumeAttachments. A volume for one node is attached to another only when the first attachment is gone.
 */
public final class VolumeAttachmentController implements Reconciler<String> {
    private static final String COMPONENT = "attachdetach-controller";

    /** The names of attachments that this controller creates. */
    private static final Pattern OWN = Pattern.compile("csi-[0-9a-f]{64}");

    private final Controller.Context context;
    private final ObjectWriter writer;
    private final Map<ResourceKey, User> users = new HashMap<>();
    private final Map<ResourceKey, Set<ResourceKey>> usersOfClaims = new HashMap<>();
    private final Map<String, Attachable> volumes = new HashMap<>();
    private final Map<ResourceKey, String> volumesOfClaims = new HashMap<>();
    private final Set<String> withoutAttaching = new HashSet<>();
    private final Map<String, StoredObject> attachments = new HashMap<>();
    private final Map<String, NodeState> nodes = new HashMap<>();
    /** The volume and node of each attachment that exists or may be needed. */
    private final Map<String, Place> places = new HashMap<>();

    private final Set<String> told = new HashSet<>();

    /** A pod on a node, with claims. */
    private record User(StoredObject pod, String node, List<ResourceKey> claims, boolean ended) {}

    /** @param oneNode whether only one node may have it */
    private record Attachable(String driver, String handle, ResourceKey claim, boolean oneNode) {
        String unique() {
            return "kubernetes.io/csi/" + driver + "^" + handle;
        }
    }

    private record Place(String volume, String node) {}

    /** @param inUse the volumes that the node's agent has mounted; unknown if it is not ready */
    private record NodeState(boolean ready, Set<String> inUse) {}

    private VolumeAttachmentController(Controller.Context context) {
        this.context = context;
        this.writer = new ObjectWriter(context, COMPONENT);
    }

    public static Behavior<ReconcileLoop.Message> create(Controller.Context context) {
        return ReconcileLoop.create(context, new VolumeAttachmentController(context));
    }

    @Override
    public List<FeedFilter> watched() {
        return List.of(
                FeedFilter.of(Resources.NODES),
                FeedFilter.of(Resources.CSI_DRIVERS),
                FeedFilter.of(Resources.PERSISTENT_VOLUMES),
                FeedFilter.of(Resources.VOLUME_ATTACHMENTS),
                FeedFilter.of(Resources.PODS)
                        .matching(pod -> !pod.header().nodeName().isEmpty() && PodClaims.mayExist(pod)));
    }

    @Override
    public void changed(Change change, Consumer<String> queue) {
        StoredObject object = change.object();
        boolean deleted = change.type() == Change.Type.DELETED;
        switch (object.key().resource()) {
            case Resources.PODS -> podChanged(object, deleted, queue);
            case Resources.PERSISTENT_VOLUMES -> volumeChanged(object, deleted, queue);
            case Resources.VOLUME_ATTACHMENTS -> attachmentChanged(object, deleted, queue);
            case Resources.NODES -> nodeChanged(object, deleted, queue);
            default -> {
                boolean attaches =
                        deleted || object.view().at("/spec/attachRequired").asBoolean(true);
                boolean changes = attaches
                        ? withoutAttaching.remove(object.key().name())
                        : withoutAttaching.add(object.key().name());
                if (changes) {
                    users.values().forEach(user -> queue(user, queue));
                }
            }
        }
    }

    private void podChanged(StoredObject pod, boolean deleted, Consumer<String> queue) {
        User before = users.remove(pod.key());
        if (before != null) {
            before.claims()
                    .forEach(claim ->
                            usersOfClaims.getOrDefault(claim, new HashSet<>()).remove(pod.key()));
            queue(before, queue);
        }
        JsonNode tree = pod.view();
        List<ResourceKey> claims = PodClaims.of(pod.key().name(), tree.path("spec")).stream()
                .map(name -> new ResourceKey(
                        Resources.PERSISTENT_VOLUME_CLAIMS, pod.key().namespace(), name))
                .toList();
        if (!deleted && !claims.isEmpty()) {
            String phase = tree.at("/status/phase").asText();
            boolean ended = phase.equals("Succeeded") || phase.equals("Failed");
            User user = new User(pod, pod.header().nodeName(), claims, ended);
            users.put(pod.key(), user);
            claims.forEach(claim ->
                    usersOfClaims.computeIfAbsent(claim, _ -> new HashSet<>()).add(pod.key()));
            queue(user, queue);
        }
    }

    private void queue(User user, Consumer<String> queue) {
        for (ResourceKey claim : user.claims()) {
            String name = volumesOfClaims.get(claim);
            Attachable volume = name == null ? null : volumes.get(name);
            if (name != null && volume != null) {
                String attachment = CsiVolumeSource.attachment(volume.handle(), volume.driver(), user.node());
                places.put(attachment, new Place(name, user.node()));
                queue.accept(attachment);
            }
        }
    }

    private void volumeChanged(StoredObject object, boolean deleted, Consumer<String> queue) {
        JsonNode spec = object.view().path("spec");
        JsonNode source = spec.path("csi");
        String driver = Json.text(source, "driver");
        JsonNode reference = spec.path("claimRef");
        String name = object.key().name();
        Attachable before = volumes.remove(name);
        if (before != null) {
            volumesOfClaims.remove(before.claim());
        }
        if (deleted || driver.isEmpty() || driver.equals(LocalVolumes.DRIVER) || !reference.has("uid")) {
            places.forEach((attachment, place) -> {
                if (before != null && place.volume().equals(name)) {
                    queue.accept(attachment);
                }
            });
            return;
        }
        ResourceKey claim = new ResourceKey(
                Resources.PERSISTENT_VOLUME_CLAIMS, Json.text(reference, "namespace"), Json.text(reference, "name"));
        boolean oneNode =
                Json.texts(spec.path("accessModes")).stream().allMatch(mode -> mode.startsWith("ReadWriteOnce"));
        volumes.put(name, new Attachable(driver, Json.text(source, "volumeHandle"), claim, oneNode));
        volumesOfClaims.put(claim, name);
        usersOfClaims.getOrDefault(claim, Set.of()).forEach(pod -> {
            User user = users.get(pod);
            if (user != null) {
                queue(user, queue);
            }
        });
    }

    private void attachmentChanged(StoredObject object, boolean deleted, Consumer<String> queue) {
        JsonNode spec = object.view().path("spec");
        String name = object.key().name();
        if (!OWN.matcher(name).matches()) {
            return; // somebody else attaches a volume
        }
        Place place = new Place(spec.at("/source/persistentVolumeName").asText(), Json.text(spec, "nodeName"));
        if (deleted) {
            attachments.remove(name);
            told.remove(name);
            // Another node may be waiting for the volume.
            places.forEach((other, wanted) -> {
                if (wanted.volume().equals(place.volume())) {
                    queue.accept(other);
                }
            });
        } else {
            attachments.put(name, object);
            places.put(name, place);
        }
        queue.accept(name);
    }

    private void nodeChanged(StoredObject object, boolean deleted, Consumer<String> queue) {
        String name = object.key().name();
        JsonNode tree = object.view();
        NodeState state = new NodeState(
                Conditions.isTrue(tree, "Ready"), Set.copyOf(Json.texts(tree.at("/status/volumesInUse"))));
        NodeState before = deleted ? nodes.remove(name) : nodes.put(name, state);
        if (deleted || !state.equals(before)) {
            places.forEach((attachment, place) -> {
                if (place.node().equals(name)) {
                    queue.accept(attachment);
                }
            });
        }
    }

    @Override
    public void synced(Consumer<String> queue) {
        told.addAll(attachments.keySet());
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(String name) {
        Place place = places.get(name);
        if (place == null) {
            return ReconcileResult.nothing();
        }
        StoredObject existing = attachments.get(name);
        Attachable volume = volumes.get(place.volume());
        if (volume == null || withoutAttaching.contains(volume.driver())) {
            return detach(name, existing);
        }
        List<User> waiting = users(volume, place.node()).toList();
        if (waiting.isEmpty()) {
            return isInUse(volume, place.node()) ? ReconcileResult.nothing() : detach(name, existing);
        }
        if (existing == null) {
            return volume.oneNode() && isElsewhere(place) ? refuse(place, waiting) : attach(name, place, volume);
        }
        if (existing.view().at("/status/attached").asBoolean() && told.add(name)) {
            String message = "AttachVolume.Attach succeeded for volume \"" + place.volume() + "\" ";
            tell(waiting, "Normal", "SuccessfulAttachVolume", message);
        }
        return ReconcileResult.nothing();
    }

    private CompletionStage<ReconcileResult> detach(String name, @Nullable StoredObject existing) {
        if (existing == null) {
            places.remove(name);
            return ReconcileResult.nothing();
        }
        return existing.header().terminating()
                ? ReconcileResult.nothing()
                : ReconcileResult.of(
                        writer.delete(existing.key(), existing.header().uid()));
    }

    private Stream<User> users(Attachable volume, String node) {
        return usersOfClaims.getOrDefault(volume.claim(), Set.of()).stream()
                .map(users::get)
                .filter(user -> user != null && user.node().equals(node) && !user.ended());
    }

    /** A node that is not ready cannot tell. Its pods with such volumes are gone only when it has stopped them. */
    private boolean isInUse(Attachable volume, String node) {
        NodeState state = nodes.get(node);
        return state != null && state.ready() && state.inUse().contains(volume.unique());
    }

    private boolean isElsewhere(Place place) {
        return attachments.keySet().stream()
                .map(places::get)
                .anyMatch(other -> other != null
                        && other.volume().equals(place.volume())
                        && !other.node().equals(place.node()));
    }

    private CompletionStage<ReconcileResult> refuse(Place place, List<User> waiting) {
        tell(
                waiting,
                "Warning",
                "FailedAttachVolume",
                "Multi-Attach error for volume \"" + place.volume()
                        + "\" Volume is already exclusively attached to one node and can't be attached to another");
        return ReconcileResult.nothing();
    }

    private void tell(List<User> pods, String type, String reason, String message) {
        pods.forEach(user -> context.events().record(user.pod(), "", type, reason, message, COMPONENT));
    }

    private CompletionStage<ReconcileResult> attach(String name, Place place, Attachable volume) {
        ObjectNode attachment =
                Json.object().put("apiVersion", "storage.k8s.io/v1").put("kind", "VolumeAttachment");
        attachment.putObject("metadata").put("name", name);
        ObjectNode spec =
                attachment.putObject("spec").put("attacher", volume.driver()).put("nodeName", place.node());
        spec.putObject("source").put("persistentVolumeName", place.volume());
        return ReconcileResult.of(
                writer.create(ResourceKey.clusterScoped(Resources.VOLUME_ATTACHMENTS, name), attachment));
    }
}
