package dev.troupe.storage.copies;

import dev.troupe.host.file.DurableFiles;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.storage.LocalVolumeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Where this node has its copies. */
public final class CopyFiles {
    private static final String ABANDONED = "abandoned\n";

    private final LocalVolumeFiles places;
    private final CopyPool pool;

    public CopyFiles(LocalVolumeFiles places, CopyPool pool) {
        this.places = places;
        this.pool = pool;
    }

    /** Never creates the pool. */
    Optional<CopyFolder> find(String copy) throws IOException {
        return Stream.concat(Stream.of(places.arrivals()), inPool("copies"))
                .map(parent -> parent.resolve(copy))
                .filter(Files::isDirectory)
                .findFirst()
                .map(CopyFolder::new);
    }

    private Stream<Path> inPool(String name) throws IOException {
        return pool.exists() ? Stream.of(pool.open().resolve(name)) : Stream.empty();
    }

    /** The newest version of a copy. */
    Optional<Path> file(String copy) throws IOException {
        Optional<CopyFolder> folder = find(copy);
        return folder.isEmpty() ? Optional.empty() : folder.get().newest().map(folder.get()::file);
    }

    static long version(Path file) {
        return Long.parseLong(String.valueOf(file.getFileName()));
    }

    /** A copy that becomes a volume lies on that volume's file system, so that it need not be copied again. */
    CopyFolder of(VolumeCopy copy) throws IOException {
        Optional<CopyFolder> known = find(copy.name());
        boolean isPooled = switch (copy.purpose()) {
            case SNAPSHOT, STANDBY -> true;
            case BACKUP -> copy.isPooled() || pool.hasFile();
            case MOVE, NEW, REVERT, FORMER -> copy.isPooled();
        };
        return known.isPresent()
                ? known.get()
                : new CopyFolder((isPooled ? pool.open().resolve("copies") : places.arrivals()).resolve(copy.name()));
    }

    /** The versions that another node reads for its copy. The volume itself has all their data. */
    CopyFolder outgoing(String copy) throws IOException {
        return new CopyFolder(pool.open().resolve("outgoing").resolve(copy));
    }

    List<Path> allOutgoing() throws IOException {
        Optional<Path> parent = inPool("outgoing").findFirst();
        return parent.isEmpty() ? List.of() : LocalVolumeFiles.entries(parent.get());
    }

    /** The folders of all copies, except those that are sent. */
    public List<Path> all() throws IOException {
        List<Path> all = new ArrayList<>(LocalVolumeFiles.entries(places.arrivals()));
        for (Path parent : inPool("copies").toList()) {
            all.addAll(LocalVolumeFiles.entries(parent));
        }
        return all;
    }

    /** A restoration of the cluster can bring an order back. It must not replace or delete the volume again. */
    boolean isExecuted(VolumeCopy copy) {
        return Files.exists(executed().resolve(copy.name()));
    }

    void markExecuted(VolumeCopy copy) throws IOException {
        DurableFiles.createDirectories(executed());
        DurableFiles.write(executed().resolve(copy.name()), DurableFiles.Access.PRIVATE, copy.volume());
    }

    /** The volume has stayed on its old node, so what this order has installed here gets stale. */
    void markAbandoned(VolumeCopy copy) throws IOException {
        DurableFiles.write(executed().resolve(copy.name()), DurableFiles.Access.PRIVATE, ABANDONED);
    }

    boolean isAbandoned(VolumeCopy copy) throws IOException {
        return isExecuted(copy)
                && Files.readString(executed().resolve(copy.name())).equals(ABANDONED);
    }

    private Path executed() {
        return places.copies().resolve("executed");
    }
}
