package dev.troupe.storage.copies;

import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeForm;
import dev.troupe.protocol.volume.copy.VolumeHome;
import dev.troupe.storage.VolumeContents;
import dev.troupe.storage.adapter.CopyPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Copies a volume of this node as it is at one instant. */
record InstantCopies(VolumeContents volumes, CopyPool pool, PodCommands commands, InstantSource clock) {
    /**
     * Writes the folder's draft.
     *
     * @param earlier a file with similar content, whose space the draft may share
     * @return the version, which is higher than all that the folder has
     */
    long take(VolumeCopy copy, CopyFolder folder, Optional<Path> earlier) throws IOException {
        String volume = copy.sourceVolume();
        volumes.requireHome(volume, copy.sourceNode());
        Path content = volumes.require(volume, copy.form());
        Path draft = folder.draft();
        pool.requireRoom(0);
        boolean isDirectory = copy.form() == VolumeForm.DIRECTORY;
        Files.deleteIfExists(draft);
        try {
            boolean isInstant = !isDirectory && sharesBlocks(content, folder.path());
            if (isDirectory) {
                pool.requireRoom(CopyPrograms.usedBytes(content));
            } else if (!isInstant) {
                if (earlier.isEmpty() || !CopyPrograms.reflink(earlier.get(), draft)) {
                    pool.requireRoom(Blocks.dataBytes(content));
                }
                Blocks.align(content, draft, pool); // most of the work, while the pods go on
            }
            boolean asksPods =
                    copy.purpose() != VolumeCopy.Purpose.STANDBY && copy.purpose() != VolumeCopy.Purpose.MOVE;
            try (CopyPrograms.Hold _ = commands.begin(asksPods ? volumes.pods(volume) : List.of());
                    CopyPrograms.Hold _ = volumes.hold(volume)) {
                long version = Math.max(clock.millis(), folder.newest().orElse(0L) + 1);
                exactly(copy, draft, isInstant);
                return version;
            }
        } catch (IOException e) {
            Files.deleteIfExists(draft);
            throw e;
        }
    }

    /** A trial with the volume itself would hold its writes once more. */
    private static boolean sharesBlocks(Path content, Path folder) throws IOException {
        return Files.getAttribute(content, "unix:dev").equals(Files.getAttribute(folder, "unix:dev"))
                && CopyPrograms.hasReflinks(folder);
    }

    private void exactly(VolumeCopy copy, Path draft, boolean isInstant) throws IOException {
        Path content = volumes.require(copy.sourceVolume(), copy.form());
        if (copy.form() == VolumeForm.DIRECTORY) {
            CopyPrograms.pack(content, draft);
            return;
        }
        Path inUse = volumes.inUseAt(copy.sourceVolume(), copy.form()).orElse(null);
        // A standby copy promises no more than a power cut does, and a flush at each interval would slow the pods.
        if (inUse != null && copy.purpose() != VolumeCopy.Purpose.STANDBY) {
            CopyPrograms.flush(inUse);
        }
        if (isInstant && CopyPrograms.reflink(content, draft)) {
            return;
        }
        if (inUse == null || Files.isDirectory(inUse)) {
            try (CopyPrograms.Hold _ = inUse == null ? () -> {} : CopyPrograms.freeze(inUse)) {
                Blocks.align(content, draft, pool);
            }
        } else {
            alignDevice(content, draft);
        }
    }

    /** A device cannot be frozen. Only a pass that finds no difference shows one instant. */
    private void alignDevice(Path content, Path draft) throws IOException {
        Blocks.align(content, draft, pool);
        if (!Blocks.align(content, draft, pool)) {
            throw new IOException("a block volume outside the pool can be copied only while nothing writes to it."
                    + " Annotate its claim with " + VolumeHome.POOL + "=true, and restart its pods");
        }
    }
}
