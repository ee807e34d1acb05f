package dev.troupe.simulator.cluster;

import dev.troupe.protocol.volume.VolumeManager.VolumeFailure;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.storage.copies.plan.CopyOnDisk;
import dev.troupe.storage.copies.plan.CopyPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a machine keeps of local volumes through crashes.
 *
 * @param copies the complete ones, by the names of their VolumeCopies
 * @param marks of the copies that have replaced or deleted a volume
 * @param handovers the operations that have read the last changes of volumes
 * @param users the volumes that pods have mounted, by the uids of the pods
 */
record Disk(
        Map<String, Content> volumes,
        Map<String, Version> copies,
        List<Content> setAside,
        Map<String, CopyOnDisk> marks,
        Map<String, String> handovers,
        AtomicBoolean isFull,
        Map<String, Set<String>> users) {
    Disk() {
        this(
                new TreeMap<>(),
                new TreeMap<>(),
                new ArrayList<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new AtomicBoolean(),
                new TreeMap<>());
    }

    /** A volume after a write, which nothing else equals. */
    static final class Content {
        private final @Nullable Content before;
        private final int writes;

        /** @param before null for a new volume */
        Content(@Nullable Content before) {
            this.before = before;
            this.writes = before == null ? 0 : before.writes + 1;
        }

        /** Whether it has all writes of the other. */
        boolean includes(Content other) {
            Content earlier = this;
            while (earlier != null && earlier.writes > other.writes) {
                earlier = earlier.before;
            }
            return other.equals(earlier);
        }

        @Override
        public String toString() {
            return writes + " writes";
        }
    }

    /** @param millis the moment that it shows */
    record Version(Content content, long millis) {
        CopyOnDisk.Complete state() {
            return new CopyOnDisk.Complete(millis, 1024);
        }
    }

    CopyPlan.Member member(VolumeCopy copy) {
        Version file = copies.get(copy.name());
        CopyOnDisk state = marks.getOrDefault(copy.name(), file == null ? new CopyOnDisk.Absent() : file.state());
        return new CopyPlan.Member(copy, state, volumes.containsKey(copy.volume()));
    }

    void requireRoom() {
        if (isFull.get()) {
            throw new VolumeFailure("the disk is nearly full");
        }
    }

    void erase() {
        List.of(volumes, copies, marks, handovers, users).forEach(Map::clear);
        setAside.clear();
    }

    boolean isUsed(String volume) {
        return users.values().stream().anyMatch(used -> used.contains(volume));
    }

    boolean has(Content content) {
        return Stream.of(volumes.values().stream(), copies.values().stream().map(Version::content), setAside.stream())
                .flatMap(files -> files)
                .anyMatch(file -> file.includes(content));
    }
}
