package dev.troupe.storage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.file.FileTrees;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeForm;
import dev.troupe.protocol.volume.copy.VolumeHome;
import dev.troupe.storage.adapter.CopyPrograms;
import dev.troupe.storage.copies.plan.CopyRefusal;
import dev.troupe.storage.port.HostStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The content of this node's local volumes, for those who copy or replace it. Every method may block. */
public final class VolumeContents {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeContents.class);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final LocalVolumeStore store;
    private final VolumeUsers users;
    private final HostStorage host;
    private final VolumeLookup objects;
    private final Path directories;

    VolumeContents(LocalVolumeStore store, VolumeUsers users, HostStorage host, VolumeLookup objects, Path state) {
        this.store = store;
        this.users = users;
        this.host = host;
        this.objects = objects;
        this.directories = new LocalVolumeFiles(state).directories();
    }

    /** Locks the volume. Until the result is closed, no pod starts or stops using it. */
    public CopyPrograms.Hold hold(String volume) {
        return store.hold(volume)::close;
    }

    /** The file or directory. */
    public Optional<Path> find(String volume, VolumeForm form) throws IOException {
        return form == VolumeForm.DIRECTORY
                ? Optional.of(directories.resolve(volume)).filter(Files::isDirectory)
                : Optional.of(store.images().find(volume)).filter(Files::isRegularFile);
    }

    public Path require(String volume, VolumeForm form) throws IOException {
        return find(volume, form)
                .orElseThrow(() -> new IOException(
                        "the node has no content of the volume " + volume + ": no pod has used it yet, or it is lost"));
    }

    /** Reads the PersistentVolume of the copy's source, which is on this node. */
    public void requireReadable(VolumeCopy copy) throws IOException {
        String hostname = Optional.ofNullable(objects.node(copy.sourceNode()))
                .map(VolumeHome::hostname)
                .orElse(copy.sourceNode());
        boolean isUsed = users.isUsed(copy.sourceVolume());
        Optional<String> refusal = Optional.ofNullable(objects.volume(copy.sourceVolume()))
                .flatMap(volume -> CopyRefusal.of(copy, volume, hostname, isUsed));
        if (refusal.isPresent()) {
            throw new IOException(refusal.get());
        }
        if (copy.purpose() == VolumeCopy.Purpose.STANDBY) {
            requireSameContent(copy);
        }
    }

    /** A standby copy may be newer than files that somebody has put back. */
    private void requireSameContent(VolumeCopy standby) throws IOException {
        try (CopyPrograms.Hold _ = hold(standby.sourceVolume())) {
            require(standby.sourceVolume(), standby.form());
            Instant origin = store.origins().origin(standby.sourceVolume());
            if (standby.contentTime().filter(origin::isAfter).isPresent()) {
                throw new IOException(CopyRefusal.REPLACED_BY_HAND);
            }
        }
    }

    public boolean isPooled(String volume) throws IOException {
        return store.images().isPooled(volume);
    }

    /** The mounted directory or the device through which pods write to the volume's file. */
    public Optional<Path> inUseAt(String volume, VolumeForm form) throws IOException {
        Path directory = directories.resolve(volume);
        if (host.mounts().below(directory).contains(directory)) {
            return Optional.of(directory);
        }
        Optional<Path> file = form == VolumeForm.DIRECTORY ? Optional.empty() : find(volume, form);
        return file.isEmpty() ? file : host.images().device(file.get());
    }

    /** The uids of the pods that have the volume. */
    public List<String> pods(String volume) throws IOException {
        return users.pods(volume);
    }

    /** Lets a move read the last changes of its source. Only that move may then delete it. */
    public void handOver(VolumeCopy copy) throws IOException {
        try (CopyPrograms.Hold _ = hold(copy.sourceVolume())) {
            requireClosed(copy.sourceVolume(), copy.form());
            store.handovers().record(copy.sourceVolume(), copy.operation());
        }
    }

    /**
     * Call this with the volume held. A pod gets the volume only with the same lock, and only after it has read that the volume is
     * open. So from now on nothing writes to it until it is opened again.
     *
     * @throws IOException if the volume is open or still in use
     */
    void requireClosed(String volume, VolumeForm form) throws IOException {
        JsonNode object = objects.volume(volume);
        if (object == null || !VolumeHome.isClosed(object)) {
            throw new IOException("the volume " + volume + " is not closed");
        }
        requireUnused(volume, form);
    }

    /**
     * Fails while a pod, a mount or a device has the volume. After the unmount, the kernel may still write until the
     * device is released.
     */
    private void requireUnused(String volume, VolumeForm form) throws IOException {
        store.close(volume);
        if (users.isUsed(volume) || inUseAt(volume, form).isPresent()) {
            throw new IOException("waiting until no pod has the volume mounted");
        }
    }

    /**
     * Makes a copy of a file the volume's content. The volume must be closed, or have no PersistentVolume yet.
     *
     * @param file stays, and may become a second name of the volume's file
     */
    public void install(VolumeCopy copy, Path file) throws IOException {
        String volume = copy.volume();
        boolean isDirectory = copy.form() == VolumeForm.DIRECTORY;
        boolean replaces = copy.purpose() == VolumeCopy.Purpose.REVERT;
        try (CopyPrograms.Hold _ = hold(volume);
                VolumeLocks.Held _ = replaces ? store.origins().keep(volume) : () -> {}) {
            if (copy.purpose() != VolumeCopy.Purpose.NEW || objects.volume(volume) != null) {
                requireClosed(volume, copy.form());
            }
            store.handovers().forget(volume);
            Path draft = isDirectory
                    ? unpack(file, volume)
                    : store.images().stage(file, volume, copy.isPooled() || isPooled(volume));
            Path old = find(volume, copy.form()).orElse(null);
            String aside = volume + "-" + TIME.format(objects.clock().instant());
            // Only a file can be replaced at one instant.
            if (old != null && (isDirectory || !(replaces || Files.isSameFile(old, draft)))) {
                setAside(old, aside);
            }
            if (isDirectory) {
                DurableFiles.move(draft, directories.resolve(volume));
            } else {
                store.images().rename(draft, volume);
            }
            if (replaces && isDirectory) {
                FileTrees.delete(directories.resolve(aside));
            }
            if (!replaces) {
                store.origins().arrived(volume);
            }
        }
    }

    private Path unpack(Path archive, String volume) throws IOException {
        Path draft = directories.resolve(volume + ".new");
        FileTrees.delete(draft);
        store.pool().requireRoom(Files.size(archive));
        DurableFiles.createDirectories(directories);
        CopyPrograms.unpack(archive, draft);
        return draft;
    }

    /** No PersistentVolume has the new name, so the node lists the content as an orphan. */
    private void setAside(Path content, String name) throws IOException {
        if (Files.isDirectory(content)) {
            DurableFiles.move(content, directories.resolve(name));
        } else {
            store.images().rename(content, name);
        }
        LOG.info("renamed {} to {}", content, name);
    }

    /** Whether the volume's PersistentVolume names another node than that of the copy. */
    public boolean isElsewhere(VolumeCopy copy) {
        JsonNode volume = objects.volume(copy.volume());
        JsonNode node = objects.node(copy.node());
        return volume != null && node != null && !VolumeHome.isOn(volume, node);
    }

    /** Deletes the content unless the volume's PersistentVolume names this node, or it may have changed since its move. */
    public void deleteIfElsewhere(VolumeCopy copy) throws IOException {
        try (CopyPrograms.Hold _ = hold(copy.volume())) {
            if (copy.purpose() == VolumeCopy.Purpose.NEW
                    ? objects.volume(copy.volume()) == null
                    : isElsewhere(copy) && store.handovers().has(copy.volume(), copy.operation())) {
                requireUnused(copy.volume(), copy.form());
                store.delete(copy.volume());
                LOG.info("deleted the content of volume {}, as {} asks", copy.volume(), copy.name());
            }
        }
    }
}
