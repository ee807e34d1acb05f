package dev.troupe.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.customresource.CustomDefinition;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.node.ClusterVersion;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.volume.SizeLimit;
import dev.troupe.protocol.volume.binding.StorageClass;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.resource.custom.DefinitionController;
import dev.troupe.storage.binder.PersistentVolumeBinder;
import dev.troupe.storage.binder.VolumeProtection;
import dev.troupe.storage.plan.VolumeContent;
import dev.troupe.storage.snapshot.plan.ContentView;
import dev.troupe.storage.snapshot.plan.SnapshotView;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.RecordedEvents;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;

/** The storage controllers, with the nodes n1 and n2. Tests answer for the nodes. */
final class SnapshotCluster implements AutoCloseable {
    final ManualClock clock = new ManualClock();
    final RecordedEvents events = new RecordedEvents();

    private final Kinds kinds = Kinds.ofCluster();
    final InMemoryCluster objects = new InMemoryCluster(clock, kinds);

    private final ActorTestKit testKit = ActorTestKit.create();
    private final Controller.Context context = new Controller.Context(objects, objects, events, clock);

    SnapshotCluster() {
        objects.subscribe(
                FeedFilter.of(Resources.CUSTOM_RESOURCE_DEFINITIONS),
                0,
                _ -> kinds.setCustom(objects.committed(Resources.CUSTOM_RESOURCE_DEFINITIONS).stream()
                        .filter(each -> Conditions.isTrue(each.view(), "Established"))
                        .map(each -> CustomDefinition.of(each.tree(), each.revision()))
                        .toList()));
        testKit.spawn(PersistentVolumeBinder.create(context));
        testKit.spawn(VolumeProtection.create(context));
        testKit.spawn(DefinitionController.create(context));
        testKit.spawn(SnapshotController.create(context));
        testKit.spawn(SnapshotScheduleController.create(context));
        for (String name : List.of("n1", "n2")) {
            ObjectNode node =
                    Builders.node(name).label(StorageClass.HOSTNAME, name).tree();
            node.withObject("/metadata/annotations").put(SizeLimit.KEY, "file-system");
            ObjectNode status = Json.child(node, "status");
            Conditions.set(status, "Ready", true, clock.instant());
            ClusterVersion.NODE_FEATURES.forEach(status.putArray("declaredFeatures")::add);
            objects.create(node);
        }
        create(Resources.STORAGE_CLASSES, """
                {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: standard},
                 provisioner: local.troupe.dev, volumeBindingMode: WaitForFirstConsumer}""");
    }

    @Override
    public void close() {
        testKit.shutdownTestKit();
    }

    void installApi() {
        testKit.spawn(SnapshotApiController.create(context));
        await().until(() -> objects.committed(SnapshotView.CLASSES).size() == 1
                && kinds.find(SnapshotView.RESOURCE) != null
                && kinds.find(ContentView.RESOURCE) != null);
    }

    ResourceKey create(String resource, String yaml) {
        try {
            ObjectNode object = (ObjectNode) new ObjectMapper(new YAMLFactory()).readTree(yaml);
            JsonNode metadata = object.path("metadata");
            ResourceKey key = new ResourceKey(resource, Json.text(metadata, "namespace"), Json.text(metadata, "name"));
            objects.write(new WriteRequest.Create(key, object, WriteOptions.internal("test", clock.instant())))
                    .toCompletableFuture()
                    .join();
            return key;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    ResourceKey claim(String name, String node, String size, String more) {
        return create(Resources.PERSISTENT_VOLUME_CLAIMS, """
                {apiVersion: v1, kind: PersistentVolumeClaim,
                 metadata: {namespace: shop, name: %s, annotations: {volume.kubernetes.io/selected-node: %s}},
                 spec: {accessModes: [ReadWriteOnce], storageClassName: standard,
                        resources: {requests: {storage: %s}}, %s}}""".formatted(name, node, size, more));
    }

    /** The claim "data" of 1Gi on n1, which a pod has used. */
    ResourceKey usedClaim() {
        ResourceKey claim = claim("data", "n1", "1Gi", "");
        awaitField(claim, "/status/phase", "Bound");
        annotate(volumeOf(claim), VolumeContent.KEY, VolumeContent.CREATED);
        return claim;
    }

    ResourceKey snapshot(String name, String spec) {
        return create(SnapshotView.RESOURCE, """
                {apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot,
                 metadata: {namespace: shop, name: %s}, spec: {%s}}""".formatted(name, spec));
    }

    ResourceKey volumeOf(ResourceKey claim) {
        return ResourceKey.clusterScoped(Resources.PERSISTENT_VOLUMES, field(claim, "/spec/volumeName"));
    }

    void annotate(ResourceKey key, String name, String value) {
        objects.edit(key, tree -> tree.withObject("/metadata/annotations").put(name, value));
    }

    /** The one copy about which its node has said nothing yet. */
    ResourceKey awaitCopy() {
        return await().until(
                        () -> objects.committed(Resources.VOLUME_COPIES).stream()
                                .filter(copy -> new VolumeCopy(copy.view()).phase() == VolumeCopy.Phase.PENDING)
                                .toList(),
                        copies -> copies.size() == 1)
                .getFirst()
                .key();
    }

    ResourceKey answer(ResourceKey copy, String phase, String message) {
        objects.edit(
                copy,
                tree -> tree.putObject("status")
                        .put("phase", phase)
                        .put("message", message)
                        .put("contentTime", clock.instant().toString()));
        return copy;
    }

    String field(ResourceKey key, String path) {
        return objects.find(key).map(found -> found.view().at(path).asText()).orElse("");
    }

    void awaitField(ResourceKey key, String path, String value) {
        await().untilAsserted(() -> assertThat(field(key, path)).as(key + path).isEqualTo(value));
    }

    void awaitGone(ResourceKey key) {
        await().untilAsserted(() -> assertThat(objects.find(key)).isEmpty());
    }

    void awaitEvent(String reason, String part) {
        await().untilAsserted(() -> assertThat(events.messages(reason)).anyMatch(message -> message.contains(part)));
    }
}
