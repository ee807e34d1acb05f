package dev.troupe.placement;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.binding.Claim;
import dev.troupe.protocol.volume.binding.StorageClass;
import dev.troupe.protocol.volume.binding.Volume;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The PersistentVolumes, their claims and classes. For one thread. */
public final class VolumeTable {
    /** The resources that it contains. */
    public static final List<String> RESOURCES = Stream.concat(
                    Stream.of(
                            Resources.PERSISTENT_VOLUME_CLAIMS,
                            Resources.PERSISTENT_VOLUMES,
                            Resources.STORAGE_CLASSES),
                    DriverTable.RESOURCES.stream())
            .toList();

    private final Map<ResourceKey, Claim> claims = new HashMap<>();
    private final Map<String, Volume> volumes = new TreeMap<>();
    private final Map<String, StorageClass> classes = new HashMap<>();
    private final DriverTable drivers = new DriverTable();

    /** What the drivers of volumes report. */
    public DriverTable drivers() {
        return drivers;
    }

    /** Adds or replaces an object. */
    public void put(StoredObject object) {
        switch (object.key().resource()) {
            case Resources.PERSISTENT_VOLUME_CLAIMS -> claims.put(object.key(), Claim.of(object));
            case Resources.PERSISTENT_VOLUMES -> volumes.put(object.key().name(), Volume.of(object));
            case Resources.STORAGE_CLASSES -> classes.put(object.key().name(), StorageClass.of(object));
            default -> drivers.put(object);
        }
    }

    public void remove(ResourceKey key) {
        switch (key.resource()) {
            case Resources.PERSISTENT_VOLUME_CLAIMS -> claims.remove(key);
            case Resources.PERSISTENT_VOLUMES -> volumes.remove(key.name());
            case Resources.STORAGE_CLASSES -> classes.remove(key.name());
            default -> drivers.remove(key);
        }
    }

    public @Nullable Claim claim(ResourceKey key) {
        return claims.get(key);
    }

    public @Nullable Volume volume(String name) {
        return volumes.get(name);
    }

    /** Returns the StorageClass of a claim, or null if that class is unknown. */
    public @Nullable StorageClass classOf(Claim claim) {
        return classes.get(claim.className(""));
    }

    /** Whether one of these claims has a volume that only one node may have at a time, and that can move to another. */
    boolean canMove(List<ResourceKey> ofPod, NodeTable nodes) {
        return ofPod.stream()
                .map(claims::get)
                .filter(Objects::nonNull)
                .map(claim -> volumes.get(claim.volumeName()))
                .filter(Objects::nonNull)
                .anyMatch(volume -> volume.modes().stream().allMatch(mode -> mode.startsWith("ReadWriteOnce"))
                        && isForSeveral(volume, nodes));
    }

    /** Without node affinity, also a node that does not exist yet can use the volume. */
    private static boolean isForSeveral(Volume volume, NodeTable nodes) {
        return volume.nodes() == null
                || IntStream.range(0, nodes.size())
                                .filter(place -> volume.isUsableOn(nodes.name(place), nodes.labels(place)))
                                .limit(2)
                                .count()
                        > 1;
    }

    /** Whether the claim has no volume yet, and gets one when the scheduler selects a node. */
    public boolean isWaiting(Claim claim) {
        StorageClass storageClass = classOf(claim);
        return !claim.bound()
                && claim.volumeName().isEmpty()
                && !claim.awaitsKeptVolume()
                && storageClass != null
                && storageClass.waitsForConsumer();
    }

    /** Returns the existing volume that a claim would get on a node. Adds it to those that the pod's other claims cannot get. */
    public Optional<Volume> takeVolume(Claim claim, NodeTable nodes, int place, Set<String> taken) {
        List<Volume> here = volumes.values().stream()
                .filter(volume -> !taken.contains(volume.name()))
                .filter(volume -> volume.isUsableOn(nodes.name(place), nodes.labels(place)))
                .toList();
        Optional<Volume> match = claim.match(here, false, null);
        match.ifPresent(volume -> taken.add(volume.name()));
        return match;
    }
}
