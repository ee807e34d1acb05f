package dev.troupe.storage;

import dev.troupe.protocol.volume.VolumeManager;
import dev.troupe.protocol.volume.VolumePart;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The volumes of a fork's node: each is ready at once, and none is touched. The paths, devices and servers in a copy's objects mean
 * those of the original, or something else on this machine.
 */
public final class SimulatedVolumes implements VolumeManager {
    private final Path nowhere;

    /** @param state the agent's state folder */
    public SimulatedVolumes(Path state) {
        this.nowhere = state.resolve("simulated-volumes");
    }

    @Override
    public CompletionStage<Map<String, Path>> mount(Pod pod) {
        Map<String, Path> paths = new LinkedHashMap<>();
        pod.getSpec().getVolumes().forEach(volume -> paths.put(volume.getName(), nowhere.resolve(volume.getName())));
        return CompletableFuture.completedFuture(paths);
    }

    @Override
    public CompletionStage<List<Path>> mountParts(List<VolumePart> parts) {
        return CompletableFuture.completedFuture(
                parts.stream().map(part -> part.root().resolve(part.path())).toList());
    }

    @Override
    public CompletionStage<Void> unmount(String podUid) {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public Set<String> mountedPods() {
        return Set.of();
    }
}
