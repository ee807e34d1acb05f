package dev.troupe.storage.binder;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.protocol.feed.Change;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Keeps {@code status.volumesAttached} of Nodes. Troupe's nodes read the VolumeAttachments themselves; the list is for
 * other programs, such as those that wait until a machine can be deleted. For one thread.
 */
final class AttachedVolumes {
    /** Marks the keys of nodes among those of PersistentVolumes, whose names have no slash. */
    static final String KEY_PREFIX = "nodes/";

    private final VolumeUse use;
    private final ObjectWriter writer;
    private final Map<String, List<String>> listed = new HashMap<>();

    AttachedVolumes(VolumeUse use, ObjectWriter writer) {
        this.use = use;
        this.writer = writer;
    }

    void changed(Change change, Consumer<String> queue) {
        ResourceKey key = change.object().key();
        if (key.resource().equals(Resources.VOLUME_ATTACHMENTS)) {
            queue.accept(
                    KEY_PREFIX + change.object().view().at("/spec/nodeName").asText());
        } else if (key.resource().equals(Resources.NODES) && change.type() == Change.Type.DELETED) {
            listed.remove(key.name());
        } else if (key.resource().equals(Resources.NODES)) {
            List<String> names = change.object().asNode().status().volumesAttached();
            if (!names.equals(listed.put(key.name(), names))) {
                queue.accept(KEY_PREFIX + key.name());
            }
        }
    }

    CompletionStage<ReconcileResult> reconcile(String key) {
        String node = key.substring(KEY_PREFIX.length());
        List<String> disks = use.attachedDisks(node);
        if (disks.equals(listed.getOrDefault(node, disks))) {
            return ReconcileResult.nothing();
        }
        ObjectNode patch = Json.object();
        ObjectNode status = patch.putObject("status").putNull("volumesAttached");
        if (!disks.isEmpty()) {
            ArrayNode list = status.putArray("volumesAttached");
            disks.forEach(disk -> list.addObject().put("name", disk).put("devicePath", ""));
        }
        return ReconcileResult.of(writer.status(ResourceKey.clusterScoped(Resources.NODES, node), patch));
    }
}
