package dev.troupe.chaos.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.host.process.Subprocess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two clusters have the same path, as in containers. A mount namespace stands in for the container of the other one. */
class ITLoopDisk {
    /** Mounts a new file system at {@code $1/node}. Overlays have a common lower directory, as containers of one image do. */
    private static final String MOUNT = """
            cd "$1"
            own=$(mktemp -d -p "$1")
            case $2 in
              bind) mount --bind "$own" node ;;
              overlay) mkdir "$own/upper" "$own/work"
                mount -t overlay -o "lowerdir=$1/lower,upperdir=$own/upper,workdir=$own/work" overlay node ;;
              *) truncate -s 320M "$own/disk"; mkfs.$2 -q "$own/disk"; mount -o loop "$own/disk" node ;;
            esac
            truncate -s 1M node/image
            """;

    /** The device is freed when the script ends, because it was detached while it was open. */
    private static final String ATTACH = """
            device=$(losetup --find --show "$1/node/image")
            exec 3<"$device"
            losetup --detach "$device"
            echo "$device"
            exec cat
            """;

    private final List<Process> holders = new ArrayList<>();
    private final Path root;
    private final Path node;
    private final Path image;

    ITLoopDisk(@TempDir Path root) throws IOException {
        this.root = root;
        this.node = Files.createDirectory(root.resolve("node"));
        this.image = node.resolve("image");
        Files.createFile(Files.createDirectory(root.resolve("lower")).resolve("image"));
    }

    @AfterEach
    void release() throws IOException, InterruptedException {
        for (Process holder : holders) {
            holder.destroyForcibly().waitFor();
        }
        Subprocess.run("umount", "--lazy", node.toString());
    }

    private Path attachHere(String type) throws IOException {
        return hold("sh", "-ec", MOUNT + ATTACH, "sh", root.toString(), type);
    }

    private Path attachElsewhere(String script, String type) throws IOException {
        return hold("unshare", "--mount", "sh", "-ec", script, "sh", root.toString(), type);
    }

    private Path hold(String... command) throws IOException {
        Process holder = new ProcessBuilder(command).redirectErrorStream(true).start();
        holders.add(holder);
        String device = holder.inputReader(StandardCharsets.UTF_8).readLine();
        assertThat(device).startsWith("/dev/loop");
        return Path.of(device);
    }

    private static List<Path> devicesBelow(Path place) throws IOException {
        return LoopDisk.below(List.of(place)).stream().map(LoopDisk::device).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bind", "overlay"})
    void findsOnlyItsOwnDeviceAlsoIfTheFilesAreDeleted(String type) throws IOException {
        attachElsewhere(MOUNT + ATTACH, type);
        attachElsewhere(MOUNT + ATTACH.replace("echo", "rm node/image; echo"), type);
        assertThat(devicesBelow(node)).isEmpty();

        Path own = attachHere(type);
        assertThat(devicesBelow(node)).containsExactly(own);

        Files.delete(image);
        assertThat(devicesBelow(node)).containsExactly(own);
        assertThat(devicesBelow(image)).containsExactly(own);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bind", "overlay"})
    void findsItsOwnFileThatAnotherNamespaceHasAttached(String type) throws IOException {
        Subprocess.output("sh", "-ec", MOUNT, "sh", root.toString(), type);
        Path own = attachElsewhere(ATTACH, type);

        assertThat(devicesBelow(node)).containsExactly(own);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ext4", "xfs"})
    void findsOnlyItsOwnDeviceOnAFileSystemThatIsShutDown(String type) throws IOException {
        attachElsewhere(MOUNT + ATTACH, "bind");
        Path own = attachHere(type);
        try (FileSystemShutdown fileSystem = FileSystemShutdown.open(node, List.of(root))) {
            fileSystem.shutDown();
        }

        assertThat(devicesBelow(node)).containsExactly(own);
    }

    /** The other cluster gets the same device, unless another program is faster. */
    @Test
    void aFreedDeviceIsNotMistakenForItsNextUse() throws IOException, InterruptedException {
        attachHere("bind");
        LoopDisk disk = LoopDisk.below(List.of(node)).getFirst();
        holders.getFirst().destroyForcibly().waitFor();
        await().atMost(Duration.ofMinutes(1)).until(() -> !disk.isAttached());

        attachElsewhere(MOUNT + ATTACH, "bind");

        assertThat(disk.isAttached()).isFalse();
    }
}
