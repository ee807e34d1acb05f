package dev.troupe.admission;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.OldAnnotations;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.volume.LocalVolumes;
import dev.troupe.protocol.volume.binding.StorageClass;
import dev.troupe.protocol.volume.copy.VolumePolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Warns if a new PersistentVolumeClaim asks the built-in provisioner for something that it cannot give. */
final class LocalClaims implements AdmissionPlugin {
    private final ChangeFeed feed;

    LocalClaims(ChangeFeed feed) {
        this.feed = feed;
    }

    @Override
    public List<String> warnings(WriteRequest request) {
        if (!(request instanceof WriteRequest.Create create)
                || !request.key().resource().equals(Resources.PERSISTENT_VOLUME_CLAIMS)) {
            return List.of();
        }
        String name = OldAnnotations.storageClass(create.object());
        if (name.isEmpty()) {
            return List.of();
        }
        return feed.find(ResourceKey.clusterScoped(Resources.STORAGE_CLASSES, name))
                .map(found -> warnings(create.object(), StorageClass.of(found)))
                .orElse(List.of());
    }

    private static List<String> warnings(JsonNode claim, StorageClass storageClass) {
        List<String> warnings = new ArrayList<>(LocalVolumes.warnings(claim, storageClass));
        if (storageClass.provisioner().equals(LocalVolumes.DRIVER)) {
            warnings.addAll(new VolumePolicy(ObjectMetaView.of(claim).annotations(), Map.of()).problems());
        }
        return warnings;
    }
}
