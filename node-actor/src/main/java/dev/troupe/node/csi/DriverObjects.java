package dev.troupe.node.csi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteRequest.PatchType;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Writes this node's CSI drivers to its CSINode object, and their topology to the labels of its Node. */
public final class DriverObjects implements PluginRegistry.DriverPublisher {
    private final String node;
    private final ObjectClient objects;
    private final InstantSource clock;

    public DriverObjects(String node, ObjectClient objects, InstantSource clock) {
        this.node = node;
        this.objects = objects;
        this.clock = clock;
    }

    @Override
    public void publish(Map<String, NodeOfDriver> drivers) throws IOException {
        ObjectNode labels = Json.object();
        drivers.values().forEach(driver -> driver.topology().forEach(labels::put));
        ResourceKey nodeKey = ResourceKey.clusterScoped(Resources.NODES, node);
        if (!labels.isEmpty()) {
            ObjectNode patch = Json.object();
            patch.putObject("metadata").set("labels", labels);
            join(objects.write(merge(nodeKey, patch)));
        }
        ResourceKey key = ResourceKey.clusterScoped(Resources.CSI_NODES, node);
        ObjectNode body = Json.object();
        body.putObject("spec").set("drivers", list(drivers));
        if (find(key) != null) {
            join(objects.write(merge(key, body)));
            return;
        }
        StoredObject owner = find(nodeKey);
        if (owner == null) {
            throw new IOException("the Node object does not exist yet");
        }
        ObjectNode created =
                Json.object().put("apiVersion", "storage.k8s.io/v1").put("kind", "CSINode");
        created.putObject("metadata")
                .put("name", node)
                .putArray("ownerReferences")
                .addObject()
                .put("apiVersion", "v1")
                .put("kind", "Node")
                .put("name", node)
                .put("uid", owner.header().uid());
        created.setAll(body);
        join(objects.write(new WriteRequest.Create(key, created, options())));
    }

    @Override
    public Duration limitPeriod(String driver) throws IOException {
        StoredObject found = find(ResourceKey.clusterScoped(Resources.CSI_DRIVERS, driver));
        return Duration.ofSeconds(
                found == null
                        ? 0
                        : found.tree()
                                .at("/spec/nodeAllocatableUpdatePeriodSeconds")
                                .asLong());
    }

    private static ArrayNode list(Map<String, NodeOfDriver> drivers) {
        ArrayNode list = Json.array();
        new TreeMap<>(drivers).forEach((name, driver) -> {
            ObjectNode entry = list.addObject().put("name", name).put("nodeID", driver.id());
            ArrayNode keys = entry.putArray("topologyKeys");
            driver.topology().keySet().stream().sorted().forEach(keys::add);
            if (driver.maxVolumes() > 0) {
                entry.putObject("allocatable").put("count", driver.maxVolumes());
            }
        });
        return list;
    }

    private WriteRequest merge(ResourceKey key, ObjectNode patch) {
        return new WriteRequest.Patch(key, "", PatchType.MERGE, Json.write(patch), options());
    }

    private WriteOptions options() {
        return WriteOptions.internal("node-agent", clock.instant());
    }

    private @Nullable StoredObject find(ResourceKey key) throws IOException {
        try {
            return objects.get(key).toCompletableFuture().join();
        } catch (CompletionException e) {
            if (Failures.cause(e) instanceof ApiException refusal && refusal.code() == 404) {
                return null;
            }
            throw new IOException("cannot read " + key + ": " + Failures.text(e), e);
        }
    }

    private static void join(CompletionStage<?> write) throws IOException {
        try {
            write.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw new IOException(Failures.text(e), e);
        }
    }
}
