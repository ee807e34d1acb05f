package dev.troupe.consistencytests.machine;

import java.nio.file.Path;
import java.util.List;

/** The memory of a machine and the size of its disk for Troupe's data. With zeros it has those of the host. */
public record MachineLimits(int memoryMebibytes, int diskGibibytes) {
    public static final MachineLimits NONE = new MachineLimits(0, 0);

    private static final String MOUNT = """
            truncate --size="$2G" "$1.img"; mkfs.ext4 -q "$1.img"
            mount -o loop,discard "$1.img" "$1"; losetup --direct-io=on "$(findmnt -no SOURCE "$1")"
            """;

    /** With cgroup v2, only the root can have both processes and children with limits. */
    private static final String LIMIT = """
            own=$(sed -n 's/^[0-9]*:memory:/memory/p' /proc/self/cgroup)
            group=/sys/fs/cgroup/$own/troupe-machine-$$
            mkdir "$group"; echo "$group" >"$1/cgroup"
            [ -n "$own" ] && limit=limit_in_bytes || limit=max
            echo "$2M" >"$group/memory.$limit"; echo $$ >"$group/cgroup.procs"
            shift 2; exec "$@"
            """;

    private static final String RELEASE = """
            [ ! -f "$1/cgroup" ] || { find "$(cat "$1/cgroup")" -depth -type d -exec rmdir {} +; rm "$1/cgroup"; }
            """;

    void mountDisk(Path directory) {
        if (diskGibibytes > 0) {
            Machines.onHost("sh", "-ec", MOUNT, "sh", directory.toString(), Integer.toString(diskGibibytes));
        }
    }

    static void unmountDisk(Path directory) {
        Machines.onHost("sh", "-c", "! mountpoint -q \"$1\" || umount --lazy \"$1\"", "sh", directory.toString());
    }

    /** Goes before the command that starts the machine with this directory. */
    List<String> launcher(Path directory) {
        return memoryMebibytes == 0
                ? List.of()
                : List.of("sh", "-ec", LIMIT, "sh", directory.toString(), Integer.toString(memoryMebibytes));
    }

    /** Removes what the launcher has made, after the machine's end. */
    static void release(Path directory) {
        Machines.onHost("sh", "-c", RELEASE, "sh", directory.toString());
    }
}
