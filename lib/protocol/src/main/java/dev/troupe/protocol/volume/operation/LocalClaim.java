package dev.troupe.protocol.volume.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.OldAnnotations;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.SizeLimit;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeForm;
import dev.troupe.protocol.volume.copy.VolumeHome;
import dev.troupe.protocol.volume.copy.VolumePolicy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A claim with its local volume.
 *
 * @param storageClass the class of the claim; null if it names none, or if that class is missing
 */
public record LocalClaim(
        StoredObject claim, StoredObject volume, @Nullable StoredObject storageClass) {
    /** Returns the claim with its volume; empty unless it is bound to a local volume on one node. */
    public static Optional<LocalClaim> find(ChangeFeed feed, ResourceKey key) {
        StoredObject claim = feed.find(key).orElse(null);
        if (claim == null) {
            return Optional.empty();
        }
        StoredObject storageClass = named(feed, Resources.STORAGE_CLASSES, OldAnnotations.storageClass(claim.view()))
                .orElse(null);
        return named(feed, Resources.PERSISTENT_VOLUMES, Json.text(claim.view().path("spec"), "volumeName"))
                .filter(volume -> VolumeHome.isLocal(volume.view())
                        && VolumeHome.hostnames(volume.view()).size() == 1
                        && volume.view()
                                .at("/spec/claimRef/uid")
                                .asText()
                                .equals(claim.header().uid()))
                .map(volume -> new LocalClaim(claim, volume, storageClass));
    }

    /** Returns the claim of the named volume; empty unless the volume is local and bound. */
    public static Optional<LocalClaim> ofVolume(ChangeFeed feed, String volume) {
        return named(feed, Resources.PERSISTENT_VOLUMES, volume)
                .flatMap(LocalClaim::claimOf)
                .flatMap(key -> find(feed, key))
                .filter(found -> found.volumeName().equals(volume));
    }

    /** The claim that a PersistentVolume names. */
    public static Optional<ResourceKey> claimOf(StoredObject volume) {
        JsonNode reference = volume.view().at("/spec/claimRef");
        return Optional.of(Json.text(reference, "name"))
                .filter(name -> !name.isEmpty())
                .map(name ->
                        new ResourceKey(Resources.PERSISTENT_VOLUME_CLAIMS, Json.text(reference, "namespace"), name));
    }

    /** The claims of a pod, without those of its ephemeral volumes, which end with it. */
    public static List<ResourceKey> claimsOf(StoredObject pod) {
        return pod.asPod().spec().volumes().stream()
                .flatMap(volume -> Stream.ofNullable(volume.claimName()))
                .distinct()
                .map(name -> new ResourceKey(
                        Resources.PERSISTENT_VOLUME_CLAIMS, pod.key().namespace(), name))
                .toList();
    }

    public static List<LocalClaim> ofPod(ChangeFeed feed, StoredObject pod) {
        return claimsOf(pod).stream().flatMap(key -> find(feed, key).stream()).toList();
    }

    private static Optional<StoredObject> named(ChangeFeed feed, String resource, String name) {
        return name.isEmpty() ? Optional.empty() : feed.find(ResourceKey.clusterScoped(resource, name));
    }

    public String volumeName() {
        return volume.key().name();
    }

    public boolean isClosed() {
        return VolumeHome.isClosed(volume.view());
    }

    public VolumeForm form() {
        return VolumeForm.of(volume.view());
    }

    /** Says why the volume is left alone; empty if this version understands it. */
    public Optional<String> unknownValue() {
        return SizeLimit.unknownValue(volume.view());
    }

    public VolumePolicy policy() {
        Map<String, String> ofClass = new HashMap<>(
                storageClass == null ? Map.of() : storageClass.metadata().annotations());
        if (claim.header().owners().stream()
                .anyMatch(owner -> owner.controller() && owner.kind().equals("Pod"))) {
            ofClass.remove(VolumePolicy.BACKUP); // the last backup of each ephemeral volume would stay for ever
        }
        return new VolumePolicy(claim.metadata().annotations(), ofClass);
    }

    /** A new VolumeCopy of the volume. */
    public ObjectNode draftCopy(String name, VolumeCopy.Purpose purpose, String node) {
        String path = claim.key().namespace() + "/" + claim.key().name();
        return VolumeCopy.draft(name, purpose, node, volumeName(), path, form());
    }
}
