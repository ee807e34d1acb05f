package dev.troupe.node.plan.image;

import dev.troupe.node.disk.DiskSpace;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The progress of one image garbage collection.
 *
 * @param regular whether it is a periodic one; otherwise a shortage started it
 * @param usedPercent of the file system at the start
 * @param toFree how many bytes had to be freed then; 0 if none
 * @param freed the total size of the removed images
 * @param failed ids of images that could not be removed
 * @param complaints the reasons of these failures
 */
public record ImageCollection(
        boolean regular, int usedPercent, long toFree, long freed, Set<String> failed, List<String> complaints) {
    private static final long KIBI = 1024;
    private static final List<String> UNITS = List.of("KiB", "MiB", "GiB", "TiB");

    /**
     * @param full whether to remove images until there is enough space; otherwise only outdated ones are removed
     */
    public static ImageCollection begin(boolean regular, boolean full, DiskSpace space, ImageGarbage.Policy policy) {
        long tooMuch = ImageGarbage.bytesToFree(space, policy);
        // If inodes are scarce, bytes do not tell how many images must be removed.
        long toFree = full ? tooMuch > 0 ? tooMuch : Long.MAX_VALUE : 0;
        return new ImageCollection(regular, ImageGarbage.usedPercent(space), toFree, 0, Set.of(), List.of());
    }

    /** Whether more images must be removed. A file system may report the freed space late. */
    public boolean needsRoom(DiskSpace space, ImageGarbage.Policy policy, boolean shortage) {
        return toFree > 0 && freed < toFree && (shortage || ImageGarbage.bytesToFree(space, policy) > 0);
    }

    public ImageCollection removed(long bytes) {
        return new ImageCollection(regular, usedPercent, toFree, freed + bytes, failed, complaints);
    }

    public ImageCollection notRemoved(String id, String why) {
        Set<String> ids = Stream.concat(failed.stream(), Stream.of(id)).collect(Collectors.toUnmodifiableSet());
        List<String> all = new ArrayList<>(complaints);
        all.add(why);
        return new ImageCollection(regular, usedPercent, toFree, freed, ids, all);
    }

    /** The errors of removing images, in a kubelet's words; empty if there are none. */
    public Optional<String> removalFailure() {
        return complaints.isEmpty()
                ? Optional.empty()
                : Optional.of("wanted to free " + toFree + " bytes, but freed " + freed
                        + " bytes space with errors in image deletion: "
                        + (complaints.size() == 1 ? complaints.getFirst() : complaints.toString()));
    }

    /** Why there is still too little space, in a kubelet's words. */
    public String tooLittle(DiskSpace space) {
        return "Insufficient free disk space on the node's image filesystem (" + usedPercent + "% of "
                + size(space.bytes()) + " used). Failed to free sufficient space by deleting unused images (freed "
                + freed + " bytes). Investigate disk usage, as it could be used by active images, logs, volumes, or"
                + " other data.";
    }

    static String size(long bytes) {
        if (bytes < KIBI) {
            return bytes + " B";
        }
        double size = bytes;
        int unit = -1;
        while (size >= KIBI && unit < UNITS.size() - 1) {
            size /= KIBI;
            unit++;
        }
        return String.format(Locale.ROOT, "%.1f %s", size, UNITS.get(unit));
    }
}
