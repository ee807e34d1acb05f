package dev.troupe.storage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.host.file.DiskBudget;
import dev.troupe.host.file.KubeletPaths;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.ImageMounts;
import dev.troupe.protocol.volume.VolumeDeletion;
import dev.troupe.protocol.volume.csi.CsiDrivers;
import dev.troupe.storage.adapter.LinuxStorage;
import dev.troupe.storage.copies.CopyPool;
import dev.troupe.storage.csi.CsiVolumes;
import dev.troupe.storage.port.HostStorage;
import dev.troupe.testkit.InMemoryCluster;
import java.nio.file.Path;

/** Creates the manager of a node's volumes for tests. */
final class Volumes {
    static final ResourceKey NODE = ResourceKey.clusterScoped(Resources.NODES, "n1");

    private Volumes() {}

    static void createNode(InMemoryCluster cluster) {
        cluster.create((ObjectNode) Json.read("""
            {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1", "labels": {"kubernetes.io/hostname": "host-1"}}}"""));
    }

    /** Tells the node to delete the content of a volume. */
    static void notify(InMemoryCluster cluster, String volume, VolumeDeletion reason) {
        ObjectNode notice = (ObjectNode) VolumeDeletion.patch(volume, reason).at("/metadata/annotations");
        cluster.edit(
                NODE,
                tree -> Json.child(Json.child(tree, "metadata"), "annotations").setAll(notice));
    }

    /** Creates a claim in the namespace {@code default}, and its volume. */
    static void createBound(InMemoryCluster cluster, String claim, String volume) {
        ObjectNode tree = (ObjectNode) Json.read(volume);
        StoredObject created = cluster.create((ObjectNode)
                Json.read("""
            {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"namespace": "default", "name": "%s"},
             "spec": {"volumeName": "%s", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Mi"}}},
             "status": {"phase": "Bound"}}""".formatted(claim, tree.at("/metadata/name").asText())));
        Json.child(tree, "spec")
                .putObject("claimRef")
                .put("namespace", "default")
                .put("name", claim)
                .put("uid", created.header().uid());
        Json.child(tree, "spec").putIfAbsent("accessModes", Json.read("[\"ReadWriteOnce\"]"));
        Json.child(tree, "spec").putIfAbsent("capacity", Json.object().put("storage", "1Mi"));
        if (tree.path("spec").has("local")) {
            Json.child(tree, "spec").putIfAbsent("nodeAffinity", Json.read("""
                    {"required": {"nodeSelectorTerms": [{"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "Exists"}]}]}}"""));
        }
        cluster.create(tree);
    }

    /** Writes the volumes in use to the Node {@code n1} whenever they change, as its agent would. */
    static void reportTo(InMemoryCluster cluster, NodeVolumes volumes) {
        volumes.reportVolumesInUseWith(() -> report(cluster, volumes));
    }

    static void report(InMemoryCluster cluster, NodeVolumes volumes) {
        cluster.edit(
                ResourceKey.clusterScoped(Resources.NODES, "n1"),
                tree -> volumes.volumesInUse()
                        .forEach(Json.child(tree, "status").putArray("volumesInUse")::add));
    }

    static NodeVolumes of(Path state, ImageMounts images, VolumeLookup objects) {
        return of(state, images, CsiDrivers.NONE, objects);
    }

    static NodeVolumes of(Path state, ImageMounts images, CsiDrivers drivers, VolumeLookup objects) {
        return of(state, LinuxStorage.create(), images, drivers, objects);
    }

    static NodeVolumes of(Path state, HostStorage host, ImageMounts images, CsiDrivers drivers, VolumeLookup objects) {
        return of(
                "n1",
                state,
                host,
                new CopyPool(new LocalVolumeFiles(state), host.mounts(), DiskBudget.ofPercent(state, 0)),
                images,
                drivers,
                objects);
    }

    static NodeVolumes of(
            String node,
            Path state,
            HostStorage host,
            CopyPool pool,
            ImageMounts images,
            CsiDrivers drivers,
            VolumeLookup objects) {
        KubeletPaths paths = new KubeletPaths(state.resolve("kubelet"), state.resolve("k"));
        CsiVolumes csi = new CsiVolumes(node, paths, drivers, objects, host.mounts());
        return new NodeVolumes(state, host, pool, images, csi, objects, Runnable::run);
    }
}
