package dev.troupe.storage;

import dev.troupe.api.Failures;
import dev.troupe.storage.LocalVolumeStore.Opened;
import dev.troupe.storage.VolumeLocks.Held;
import dev.troupe.storage.WriteProtection.Margin;
import dev.troupe.storage.plan.ClaimAccess;
import dev.troupe.storage.plan.VolumeSpec;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Opens a local volume for a pod that writes, but only if a full disk cannot lose its confirmed writes (ADR 136). */
record WritableVolumes(LocalVolumeStore store, VolumeUsers users, VolumeLookup objects) {

    /** A pod that has written before keeps a volume that is open. */
    Opened open(VolumeSpec.LocalVolume volume, ClaimAccess access, String podUid) throws IOException {
        String name = volume.volume();
        try (Held _ = store.hold(name)) {
            boolean wasOpen = store.isOpen(name);
            Opened opened = store.open(volume);
            if (store.protectWrites(name, Margin.DEFAULT).isEmpty()) {
                return opened;
            }
            if (!wasOpen) {
                opened = reopenSafely(volume).orElse(opened);
            }
            Optional<String> risk = store.protectWrites(name, Margin.NONE);
            if (risk.isEmpty() || (wasOpen && access == ClaimAccess.HAS_WRITTEN)) {
                return opened;
            }
            if (wasOpen) {
                throw new Refusal(adviceToStop(name, podUid) + risk.get());
            }
            store.release(name);
            throw new Refusal(risk.get());
        }
    }

    /** Copies the volume to a file that can have direct I/O. Empty if the node has no place for one. */
    private Optional<Opened> reopenSafely(VolumeSpec.LocalVolume volume) throws IOException {
        String name = volume.volume();
        if (store.images().needsOwnBlocks(name)) {
            store.release(name);
            try (VolumeLocks.Held _ = store.origins().keep(name)) {
                store.images().unshare(name);
            } catch (IOException e) {
                throw new Refusal("it needs a copy that shares no blocks for direct I/O: " + Failures.text(e));
            }
        } else if (!store.images().isPooled(name) && store.protection().hasSafePool()) {
            store.release(name);
            store.keepInPool(name);
        } else {
            return Optional.empty();
        }
        return Optional.of(store.open(volume));
    }

    /** A rolling update waits for the new pod before it stops the old one, so only the user can end this wait. */
    private String adviceToStop(String volume, String podUid) throws IOException {
        List<String> others = users.pods(volume).stream()
                .filter(uid -> !uid.equals(podUid))
                .map(objects::podName)
                .sorted()
                .toList();
        if (others.isEmpty()) {
            return "";
        }
        return "stop the pods that have it mounted (" + String.join(", ", others)
                + "), so that the node can copy it to a safe place. As it is, ";
    }

    /** The volume's writes cannot be protected. */
    static final class Refusal extends IOException {
        private static final long serialVersionUID = 1L;

        Refusal(String risk) {
            super("no new pod may write to the volume: " + risk);
        }
    }
}
