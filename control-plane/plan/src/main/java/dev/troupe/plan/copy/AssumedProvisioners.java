package dev.troupe.plan.copy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.volume.VolumeAnnotations;
import dev.troupe.protocol.volume.binding.Claim;
import java.time.Duration;
import java.time.Instant;

/** Stands in for the provisioners that run as pods: each new claim that asks one gets a volume that any node can use. */
final class AssumedProvisioners {
    private AssumedProvisioners() {}

    static void start(ObjectClient entities, ChangeFeed feed, SimulatedTime time, EventRecorder events) {
        FeedFilter asking = FeedFilter.of(Resources.PERSISTENT_VOLUME_CLAIMS)
                .matching(claim -> !claim.metadata()
                        .annotation(VolumeAnnotations.PROVISIONER)
                        .isEmpty());
        feed.subscribe(asking, feed.head(), change -> {
            if (change.type() == Change.Type.ADDED
                    && Claim.of(change.object()).volumeName().isEmpty()) {
                time.after(
                        Duration.ofSeconds(1),
                        () -> entities.write(volume(Claim.of(change.object()), time.instant()))
                                .whenComplete((_, failure) -> {
                                    if (failure != null && !ObjectWriter.isExpected(failure)) {
                                        events.record(
                                                change.object(),
                                                "",
                                                "Warning",
                                                "ProvisioningFailed",
                                                Failures.text(failure),
                                                "provisioner");
                                    }
                                }));
            }
        });
    }

    private static WriteRequest volume(Claim claim, Instant now) {
        StoredObject object = claim.object();
        String name = "pvc-" + object.header().uid();
        ObjectNode volume = Json.object().put("apiVersion", "v1").put("kind", "PersistentVolume");
        volume.putObject("metadata").put("name", name);
        ObjectNode spec = volume.putObject("spec")
                .put("storageClassName", claim.className(""))
                .put("volumeMode", claim.mode());
        if (!claim.attributesClass().isEmpty()) {
            spec.put("volumeAttributesClassName", claim.attributesClass());
        }
        spec.putObject("capacity").put("storage", claim.request().toString());
        claim.modes().forEach(spec.putArray("accessModes")::add);
        spec.putObject("csi").put("driver", "simulated.troupe.dev").put("volumeHandle", name);
        spec.putObject("claimRef")
                .put("namespace", object.key().namespace())
                .put("name", object.key().name())
                .put("uid", object.header().uid());
        return new WriteRequest.Create(
                ResourceKey.clusterScoped(Resources.PERSISTENT_VOLUMES, name),
                volume,
                WriteOptions.internal("provisioner", now));
    }
}
