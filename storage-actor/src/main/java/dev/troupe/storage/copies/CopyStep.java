package dev.troupe.storage.copies;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.protocol.volume.copy.VolumeArchive;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeCopy.Install;
import dev.troupe.protocol.volume.copy.VolumeCopy.Phase;
import dev.troupe.protocol.volume.copy.VolumeCopy.Purpose;
import dev.troupe.protocol.volume.copy.VolumeForm;
import dev.troupe.protocol.volume.copy.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/** One attempt to do what a VolumeCopy asks. It decides by the node's files, so it can be repeated after a crash at any point. */
record CopyStep(NodeCopies.Parts node, CopyFiles files, InstantCopies snapshots, CopyReceiver receiver) {
    /** How often a node looks whether it has the content of a volume that may leave it. */
    private static final Duration FORMER_LOOK = Duration.ofSeconds(5);

    /** Blocks, writes the changes of the status into {@code status}, and returns when the next attempt is due. */
    Instant run(VolumeCopy copy, ObjectNode status, CopyReceiver.Progress progress) throws IOException {
        Instant now = node.clock().instant();
        if (copy.isToBeDiscarded()) {
            discard(copy);
            return end(status, Phase.DISCARDED, "");
        }
        boolean hasVolume = !copy.volume().isEmpty()
                && node.volumes().find(copy.volume(), copy.form()).isPresent();
        if (copy.purpose() == Purpose.FORMER) {
            end(status, hasVolume ? Phase.READY : Phase.LOST, "");
            return now.plus(FORMER_LOOK);
        }
        boolean isSourceless =
                copy.sourceNode().isEmpty() && copy.sourceBackup().isEmpty();
        if (files.isExecuted(copy) || (isSourceless && copy.purpose() == Purpose.MOVE)) {
            deleteFiles(copy);
            return hasVolume && !files.isAbandoned(copy) ? end(status, Phase.INSTALLED, "") : lost(copy, status);
        }
        if (copy.purpose() == Purpose.BACKUP) {
            return backUp(copy, status, progress);
        }
        Optional<Path> file = files.file(copy.name());
        boolean isFixed = copy.purpose() == Purpose.SNAPSHOT
                || (copy.purpose() == Purpose.STANDBY && copy.install() == Install.AS_IT_IS);
        boolean wasComplete = copy.phase() == Phase.READY || copy.phase() == Phase.LOST;
        if (file.isEmpty() && (isSourceless || (isFixed && (wasComplete || copy.install() == Install.AS_IT_IS)))) {
            return lost(copy, status); // a snapshot that is taken again would show another moment
        }
        if (copy.purpose() == Purpose.MOVE
                && copy.form() == VolumeForm.DIRECTORY
                && copy.install() == Install.NOT_YET
                && copy.sourceCopy().isEmpty()) {
            return end(status, Phase.READY, ""); // it can be copied only when its pods have stopped
        }
        boolean follows = copy.interval().isPositive() && copy.install() == Install.NOT_YET;
        if (file.isEmpty() || follows || copy.install() == Install.LATEST) {
            file = Optional.of(refresh(copy, progress));
        }
        describe(file.get(), status);
        if (copy.install() == Install.NOT_YET) {
            end(status, Phase.READY, "");
            return follows ? now.plus(copy.interval()) : Instant.MAX;
        }
        progress.check();
        node.volumes().install(copy, file.get());
        files.markExecuted(copy);
        deleteFiles(copy);
        return end(status, Phase.INSTALLED, "");
    }

    private static Instant end(ObjectNode status, Phase phase, String message) {
        status.put("phase", Words.of(phase)).put("message", message.isEmpty() ? null : message);
        return Instant.MAX;
    }

    /** The content may come back with its disk. */
    private Instant lost(VolumeCopy copy, ObjectNode status) {
        boolean hasCause = copy.phase() == Phase.LOST && !copy.message().isEmpty();
        end(status, Phase.LOST, hasCause ? copy.message() : "the node " + node.name() + " does not have this content");
        return node.clock().instant().plus(Duration.ofMinutes(1));
    }

    private static void describe(Path file, ObjectNode status) throws IOException {
        long version = CopyFiles.version(file);
        status.put("sizeBytes", Files.size(file));
        if (version != CopyFolder.INCONSISTENT) {
            status.put("contentTime", Instant.ofEpochMilli(version).toString());
        }
    }

    /** Gives the copy a new version, and returns its file. */
    private Path refresh(VolumeCopy copy, CopyReceiver.Progress progress) throws IOException {
        CopyFolder folder = files.of(copy);
        if (!copy.sourceBackup().isEmpty()) {
            node.pool().requireRoom(0);
            Files.deleteIfExists(folder.draft());
            folder.complete(archive().fetch(copy, folder.draft()).toEpochMilli());
        } else if (!copy.sourceNode().equals(node.name())) {
            receiver.receive(copy, folder, earlier(copy), progress);
        } else if (copy.sourceCopy().isEmpty()) {
            folder.complete(snapshots.take(copy, folder, earlier(copy)));
        } else {
            Path source = files.file(copy.sourceCopy())
                    .orElseThrow(() -> new IOException("the node does not have the copy " + copy.sourceCopy()));
            Blocks.copy(source, folder.draft(), node.pool());
            folder.complete(CopyFiles.version(source));
        }
        return folder.file(folder.newest().orElseThrow());
    }

    /** The newest other copy of the same volume on this node. */
    private Optional<Path> earlier(VolumeCopy copy) throws IOException {
        Optional<VolumeCopy> newest = node.orders().stream()
                .map(object -> new VolumeCopy(object.view()))
                .filter(other -> other.volume().equals(copy.volume())
                        && other.purpose() != Purpose.BACKUP
                        && other.phase() == Phase.READY)
                .max(Comparator.comparing(other -> other.contentTime().orElse(Instant.MIN)));
        return newest.isEmpty() ? Optional.empty() : files.file(newest.get().name());
    }

    /** While the target is away, the copy is kept for one interval, so that the volume is not copied for each attempt. */
    private Instant backUp(VolumeCopy copy, ObjectNode status, CopyReceiver.Progress progress) throws IOException {
        Instant now = node.clock().instant();
        Instant due = copy.contentTime().map(last -> last.plus(copy.interval())).orElse(now);
        if (due.isAfter(now)) {
            return due;
        }
        VolumeArchive archive = archive();
        Optional<Path> kept = files.file(copy.name())
                .filter(file ->
                        CopyFiles.version(file) > now.minus(copy.interval()).toEpochMilli());
        if (kept.isEmpty()) {
            Optional<Path> outdated = files.file(copy.name());
            if (outdated.isPresent()) {
                DurableFiles.move(outdated.get(), files.of(copy).draft());
            }
        }
        Path file = kept.isPresent() ? kept.get() : refresh(copy, progress);
        Instant time = Instant.ofEpochMilli(CopyFiles.version(file));
        archive.store(copy, file, time);
        describe(file, status);
        deleteFiles(copy);
        end(status, Phase.READY, "");
        return copy.interval().isPositive() ? time.plus(copy.interval()) : Instant.MAX;
    }

    private VolumeArchive archive() throws IOException {
        return node.archive().orElseThrow(() -> new IOException("the node " + node.name() + " has no backup target"));
    }

    private void discard(VolumeCopy copy) throws IOException {
        if (copy.purpose() == Purpose.FORMER && !files.isExecuted(copy)) {
            node.volumes().deleteIfElsewhere(copy);
            files.markExecuted(copy);
        } else if (copy.purpose() == Purpose.NEW && files.isExecuted(copy)) {
            node.volumes().deleteIfElsewhere(copy);
        } else if (copy.purpose() == Purpose.MOVE
                && files.isExecuted(copy)
                && node.volumes().isElsewhere(copy)) {
            files.markAbandoned(copy);
        }
        deleteFiles(copy);
    }

    void deleteFiles(VolumeCopy copy) throws IOException {
        Optional<CopyFolder> folder = files.find(copy.name());
        if (folder.isPresent()) {
            folder.get().delete();
        }
    }
}
