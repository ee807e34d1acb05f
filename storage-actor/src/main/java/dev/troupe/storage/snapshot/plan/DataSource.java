package dev.troupe.storage.snapshot.plan;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.SizeLimit;
import dev.troupe.protocol.volume.binding.Claim;
import dev.troupe.protocol.volume.binding.Volume;
import dev.troupe.protocol.volume.copy.VolumeForm;
import dev.troupe.protocol.volume.copy.VolumeHome;
import java.util.Optional;

/** What fills the volume of a new claim. */
public sealed interface DataSource {
    /**
     * @param field {@code copyName} or {@code volumeName}, as in the source of a VolumeCopy
     * @param size the least that the claim must ask for
     */
    record Found(String node, String field, String name, VolumeForm form, Quantity size) implements DataSource {}

    record Unusable(String cause) implements DataSource {}

    /** The snapshot or the claim that a claim names as its source, if that is in its own namespace. */
    static Optional<ResourceKey> named(StoredObject claim) {
        String namespace = claim.key().namespace();
        Optional<ResourceKey> snapshot = Claim.sourceName(claim, SnapshotView.GROUP, "VolumeSnapshot")
                .map(name -> new ResourceKey(SnapshotView.RESOURCE, namespace, name));
        return snapshot.or(() -> Claim.of(claim).sourceClaim());
    }

    static DataSource find(ResourceKey key, StorageObjects objects) {
        boolean isSnapshot = key.resource().equals(SnapshotView.RESOURCE);
        String subject = (isSnapshot ? "the snapshot " : "the claim ") + key.name();
        return objects.find(key)
                .map(found -> isSnapshot
                        ? ofSnapshot(new SnapshotView(found), subject, objects)
                        : ofClaim(found, subject, objects))
                .orElseGet(() -> new Unusable(subject + " does not exist"));
    }

    private static DataSource ofSnapshot(SnapshotView snapshot, String subject, StorageObjects objects) {
        ContentView content = snapshot.content(objects)
                .filter(found -> found.isFor(snapshot) && !found.snapshotUid().isEmpty())
                .orElse(null);
        if (content != null && !content.isLocal()) {
            return new Unusable(subject + " is not of a local volume");
        }
        if (content == null || !snapshot.isReady() || content.handle().isEmpty()) {
            String cause = snapshot.object().view().at("/status/error/message").asText("");
            return new Unusable(subject + " is not ready" + (cause.isEmpty() ? "" : ": " + cause));
        }
        if (!content.object().metadata().annotation(ContentView.RELEASED).isEmpty()) {
            return new Unusable(subject + " is being deleted");
        }
        ContentView.Handle handle = content.handle().get();
        Quantity size = Quantity.ofBytes(content.status().path("restoreSize").asLong());
        return new Found(handle.node(), "copyName", handle.copy(), handle.form(), size);
    }

    private static DataSource ofClaim(StoredObject claim, String subject, StorageObjects objects) {
        StoredObject volume = objects.volumeOf(claim).orElse(null);
        if (claim.header().terminating()) {
            return new Unusable(subject + " is being deleted");
        }
        if (volume == null || !VolumeHome.isLocal(volume.view())) {
            return new Unusable(subject + " has no local volume");
        }
        Optional<String> unknown = SizeLimit.unknownValue(volume.view());
        if (unknown.isPresent()) {
            return new Unusable(unknown.get());
        }
        if (VolumeHome.isClosed(volume.view())) {
            return new Unusable("the volume of " + subject + " is being moved or replaced");
        }
        return objects.nodeOf(volume)
                .<DataSource>map(node -> new Found(
                        node.key().name(),
                        "volumeName",
                        volume.key().name(),
                        VolumeForm.of(volume.view()),
                        Volume.of(volume).capacity()))
                .orElseGet(() -> new Unusable("the node of " + subject + " is not in the cluster"));
    }
}
