package dev.troupe.host.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A mount as the kernel lists it.
 *
 * @param type the type of its file system, such as {@code ext4} or {@code nfs4}
 * @param source what is mounted, as {@code server:/path}
 */
public record MountPoint(Path path, String type, String source) {
    private static final int PATH_FIELD = 4;

    /** All mounts of this process' mount namespace. Waits for no server. */
    public static List<MountPoint> all() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/mountinfo")).stream()
                .map(MountPoint::of)
                .toList();
    }

    /**
     * The mounts on a path and below it, in the order in which they were made. The kernel lists paths without links; those
     * of the result start with {@code root} as it was given. Waits for no server that is mounted there.
     */
    public static List<MountPoint> below(Path root) throws IOException {
        List<MountPoint> all = all();
        Path real = withoutLinks(root.toAbsolutePath(), all);
        return all.stream()
                .filter(mount -> mount.path.startsWith(real))
                .map(mount -> new MountPoint(root.resolve(real.relativize(mount.path)), mount.type, mount.source))
                .toList();
    }

    /** As {@link Path#toRealPath}, but the path may be missing, and mount points are not inspected, because they cannot be links. */
    private static Path withoutLinks(Path path, List<MountPoint> mounts) throws IOException {
        Path parent = path.getParent();
        if (parent == null) {
            return path;
        }
        Path named = withoutLinks(parent, mounts).resolve(path.getFileName()).normalize();
        boolean isMount = mounts.stream().anyMatch(mount -> mount.path.equals(named));
        return !isMount && Files.isSymbolicLink(named) && Files.exists(named) ? named.toRealPath() : named;
    }

    /** Parses a line of {@code /proc/self/mountinfo}. */
    public static MountPoint of(String line) {
        String[] parts = line.split(" - ", 2); // optional fields end here; the kernel escapes spaces in paths
        String[] system = parts[1].split(" ");
        return new MountPoint(Path.of(unescape(parts[0].split(" ")[PATH_FIELD])), system[0], unescape(system[1]));
    }

    /** Whether it needs a server that may not answer. */
    public boolean isNetwork() {
        return type.startsWith("nfs");
    }

    /** The kernel writes spaces and backslashes as three octal digits. */
    private static String unescape(String field) {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < field.length(); i++) {
            if (field.charAt(i) == '\\' && i + 3 < field.length()) {
                out.append((char) Integer.parseInt(field.substring(i + 1, i + 4), 8));
                i += 3;
            } else {
                out.append(field.charAt(i));
            }
        }
        return out.toString();
    }
}
