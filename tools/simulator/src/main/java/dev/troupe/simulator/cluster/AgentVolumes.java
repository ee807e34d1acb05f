package dev.troupe.simulator.cluster;

import dev.troupe.protocol.volume.VolumeManager;
import dev.troupe.protocol.volume.VolumePart;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The volumes of a machine's pods, which are only noted unless it has a disk. */
final class AgentVolumes implements VolumeManager {
    private final Set<String> pods = new TreeSet<>();
    private @Nullable VolumeMachine machine;

    void keepOn(VolumeMachine owner) {
        machine = owner;
    }

    @Override
    public CompletionStage<Map<String, Path>> mount(Pod pod) {
        pods.add(pod.getMetadata().getUid());
        Map<String, Path> paths = new HashMap<>();
        pod.getSpec()
                .getVolumes()
                .forEach(volume -> paths.put(volume.getName(), Path.of("/volumes", volume.getName())));
        return machine == null
                ? CompletableFuture.completedFuture(paths)
                : machine.process().mount(pod).thenApply(_ -> paths);
    }

    @Override
    public CompletionStage<List<Path>> mountParts(List<VolumePart> parts) {
        return CompletableFuture.completedFuture(
                parts.stream().map(part -> part.root().resolve(part.path())).toList());
    }

    @Override
    public CompletionStage<Void> unmount(String podUid) {
        pods.remove(podUid);
        if (machine != null) {
            machine.disk().users().remove(podUid);
        }
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public Set<String> mountedPods() {
        return new TreeSet<>(pods);
    }
}
