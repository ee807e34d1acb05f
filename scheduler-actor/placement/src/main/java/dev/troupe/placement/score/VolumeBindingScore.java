package dev.troupe.placement.score;

import dev.troupe.api.ResourceKey;
import dev.troupe.placement.NodeTable;
import dev.troupe.placement.PodInfo;
import dev.troupe.placement.VolumeTable;
import dev.troupe.protocol.volume.binding.Claim;
import dev.troupe.protocol.volume.binding.StorageClass;
import dev.troupe.protocol.volume.binding.Volume;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Prefers nodes where the pod's waiting claims leave the largest share of space free: of the existing volumes that they would
 * get, or else of what their drivers report. Classes whose provisioner reports no space do not count, such as Troupe's own.
 */
public final class VolumeBindingScore implements Score {
    private final List<Claim> waiting;

    /** The bytes of one class. */
    private record Space(double requested, double capacity) {
        double score() {
            return requested >= capacity ? 0 : MAX * (1 - requested / capacity);
        }
    }

    /** Creates a score without claims; {@link #prepare} finds those of the pod. */
    public VolumeBindingScore() {
        this(List.of());
    }

    private VolumeBindingScore(List<Claim> waiting) {
        this.waiting = waiting;
    }

    @Override
    public String name() {
        return "VolumeBinding";
    }

    @Override
    public int defaultWeight() {
        return 1;
    }

    @Override
    public Scale scale() {
        return Scale.AS_IS;
    }

    @Override
    public boolean concerns(PodInfo pod, NodeTable nodes) {
        return !pod.claims().isEmpty() && !waiting(pod, nodes.volumes()).isEmpty();
    }

    @Override
    public Score prepare(PodInfo pod, NodeTable nodes) {
        return new VolumeBindingScore(waiting(pod, nodes.volumes()));
    }

    private static List<Claim> waiting(PodInfo pod, VolumeTable table) {
        List<Claim> found = new ArrayList<>();
        for (ResourceKey key : pod.claims()) {
            Claim claim = table.claim(key);
            if (claim != null && table.isWaiting(claim) && hasKnownSpace(table.classOf(claim), table)) {
                found.add(claim);
            }
        }
        return found;
    }

    private static boolean hasKnownSpace(@Nullable StorageClass storageClass, VolumeTable table) {
        return storageClass != null
                && (!storageClass.provisions() || table.drivers().reportsSpace(storageClass.provisioner()));
    }

    @Override
    public long mark(PodInfo pod, NodeTable nodes, int place) {
        Map<String, Space> existing = new HashMap<>();
        Map<String, Space> reported = new HashMap<>();
        Set<String> taken = new HashSet<>();
        for (Claim claim : waiting) {
            String className = claim.className("");
            double request = claim.request().doubleValue();
            Optional<Volume> volume = nodes.volumes().takeVolume(claim, nodes, place, taken);
            if (volume.isPresent()) {
                existing.merge(
                        className,
                        new Space(request, volume.get().capacity().doubleValue()),
                        (one, other) ->
                                new Space(one.requested() + other.requested(), one.capacity() + other.capacity()));
            } else {
                // The claims of a class share its free space.
                long free = nodes.volumes().drivers().freeBytes(className, nodes.labels(place));
                reported.merge(
                        className,
                        new Space(request, free),
                        (one, other) -> new Space(one.requested() + other.requested(), free));
            }
        }
        Map<String, Space> byClass = existing.isEmpty() ? reported : existing;
        return Math.round(
                byClass.values().stream().mapToDouble(Space::score).average().orElse(0));
    }
}
