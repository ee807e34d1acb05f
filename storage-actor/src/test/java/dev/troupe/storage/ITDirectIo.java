package dev.troupe.storage;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.troupe.host.file.DiskBudget;
import dev.troupe.host.file.ReclaimOrder.Expendable;
import dev.troupe.host.file.ReclaimOrder.Need;
import dev.troupe.host.file.ReclaimOrder.Outcome;
import dev.troupe.host.file.Reclaimer;
import dev.troupe.host.process.Subprocess;
import dev.troupe.protocol.volume.copy.VolumeCopy.Phase;
import dev.troupe.protocol.volume.copy.VolumeCopy.Purpose;
import dev.troupe.protocol.volume.copy.VolumeForm;
import dev.troupe.storage.adapter.CopyPrograms;
import dev.troupe.storage.adapter.LinuxStorage;
import dev.troupe.storage.adapter.LoopImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The loop devices of a node whose disk has a chosen file system and sector size. */
@SuppressWarnings("NullAway.Init") // start makes the nodes
class ITDirectIo {
    // The fields of /sys/block/DEVICE/stat.
    private static final int MERGED_WRITES = 5;
    private static final int FLUSHES = 15;

    private final LoopImages images = new LoopImages();

    @TempDir
    Path folder;

    private CopyingNodes nodes;
    private VolumeForm form;

    private record Device(int sectorBytes, boolean isDirect) {}

    @AfterEach
    void release() throws IOException {
        LinuxStorage.release(folder);
    }

    private Path disk(String name, String type, int sectorBytes) throws IOException {
        Path file = folder.resolve(name + ".disk");
        images.resize(file, 1L << 30);
        String device = Subprocess.output(
                        "losetup", "--find", "--show", "--sector-size", Integer.toString(sectorBytes), file.toString())
                .strip();
        Path mount = Files.createDirectory(folder.resolve(name));
        images.mountDevice(Path.of(device), mount, type);
        return mount;
    }

    private Path start(String type, int sectorBytes, VolumeForm volumeForm, boolean isPooled) throws IOException {
        disk("n1", type, sectorBytes);
        form = volumeForm;
        nodes = new CopyingNodes(folder, form, isPooled);
        return nodes.mount("n1", "a");
    }

    private Path volumeFile() throws IOException {
        return nodes.on("n1").volumes().contents().require("pv", form);
    }

    private Path poolFile() {
        return new LocalVolumeFiles(folder.resolve("n1")).btrfsPoolFile();
    }

    private Device deviceOf(Path file) throws IOException {
        Path device =
                Path.of("/sys/block").resolve(images.device(file).orElseThrow().getFileName());
        return new Device(number(device.resolve("queue/logical_block_size")), number(device.resolve("loop/dio")) == 1);
    }

    private int maxRequestKib(Path file) throws IOException {
        Path device = images.device(file).orElseThrow().getFileName();
        return number(Path.of("/sys/block").resolve(device).resolve("queue/max_sectors_kb"));
    }

    private static int number(Path file) throws IOException {
        return Integer.parseInt(Files.readString(file).strip());
    }

    private List<String> warnings() {
        nodes.on("n1").volumes().reconcileVolumes();
        return nodes.events.messages("VolumeWithoutDirectIO");
    }

    private void stopPod() throws IOException {
        nodes.unmount("n1", "a");
        Path file = volumeFile();
        await().until(() -> images.device(file).isEmpty());
    }

    private void stopMachine() throws IOException {
        stopPod();
        LinuxStorage.release(folder.resolve("n1"));
        if (Files.exists(poolFile())) {
            images.awaitRelease(poolFile());
        }
    }

    /** Copies all files of the stopped node to a new disk, which takes the place of the old one. */
    private void replaceDisk(int sectorBytes) throws IOException {
        String state = folder.resolve("n1").toString();
        String other = disk("other", "ext4", sectorBytes).toString();
        Subprocess.output("cp", "--archive", "--sparse=always", state + "/.", other);
        Subprocess.output("umount", state);
        Subprocess.output("mount", "--bind", other, state);
        nodes.restart("n1", 0);
    }

    @ParameterizedTest
    @CsvSource({
        "512,FILE_SYSTEM,false,512",
        "512,FILE_SYSTEM,true,512",
        "512,BLOCK,false,512",
        "4096,FILE_SYSTEM,false,4096",
        "4096,FILE_SYSTEM,true,4096",
        "4096,BLOCK,true,512"
    })
    void newVolumesAndPoolsHaveDirectIo(int ofDisk, VolumeForm volumeForm, boolean isPooled, int ofVolume)
            throws IOException {
        start("ext4", ofDisk, volumeForm, isPooled);

        assertThat(deviceOf(volumeFile())).isEqualTo(new Device(ofVolume, true));
        if (isPooled) {
            assertThat(deviceOf(poolFile())).isEqualTo(new Device(ofDisk, true));
        }
        assertThat(warnings()).isEmpty();
    }

    @Test
    void thePoolMergesTheWritesOfItsLogAndPassesOnEveryFlush() throws IOException {
        int commits = 100;
        Path volume = start("ext4", 512, VolumeForm.FILE_SYSTEM, true);
        long mergedBefore = countOfPool(MERGED_WRITES);
        long flushesBefore = countOfPool(FLUSHES);

        for (int commit = 0; commit < commits; commit++) {
            Files.write(volume.resolve("log"), new byte[8192], CREATE, WRITE, DSYNC);
        }

        assertThat(countOfPool(MERGED_WRITES) - mergedBefore).isGreaterThanOrEqualTo(commits);
        // Btrfs flushes before and after its superblock.
        assertThat(countOfPool(FLUSHES) - flushesBefore).isGreaterThanOrEqualTo(2L * commits);
    }

    private long countOfPool(int field) throws IOException {
        Path device = images.device(poolFile()).orElseThrow().getFileName();
        String counts = Files.readString(Path.of("/sys/block").resolve(device).resolve("stat"));
        return Long.parseLong(counts.strip().split(" +", -1)[field]);
    }

    @Test
    void aReleasedDeviceLosesItsLimitOfRequests() throws IOException {
        start("ext4", 512, VolumeForm.FILE_SYSTEM, false);
        stopMachine();
        replaceDisk(4096);
        nodes.mount("n1", "a");
        assertThat(maxRequestKib(volumeFile())).isEqualTo(4);
        Path device = Path.of("/sys/block")
                .resolve(images.device(volumeFile()).orElseThrow().getFileName());

        stopMachine();

        assertThat(number(device.resolve("queue/max_sectors_kb"))).isGreaterThan(4);
    }

    @Test
    void aVolumeOnXfsKeepsDirectIoAfterASnapshot() throws IOException {
        start("xfs", 512, VolumeForm.FILE_SYSTEM, false);
        String source = "{'source': {'nodeName': 'n1', 'volumeName': 'pv'}}";
        assertThat(nodes.order("kept", Purpose.SNAPSHOT, "n1", source).phase()).isEqualTo(Phase.READY);
        stopPod();

        nodes.mount("n1", "a");

        assertThat(deviceOf(volumeFile())).isEqualTo(new Device(4096, true));
    }

    @ParameterizedTest
    @CsvSource({"512,4096,false", "4096,512,true"})
    void aVolumeKeepsItsSectorsOnAnotherDisk(int first, int second, boolean isDirect) throws IOException {
        Files.writeString(start("ext4", first, VolumeForm.FILE_SYSTEM, false).resolve("rows"), "kept");
        stopMachine();
        replaceDisk(second);

        assertThat(nodes.mount("n1", "a").resolve("rows")).hasContent("kept");
        assertThat(deviceOf(volumeFile())).isEqualTo(new Device(first, isDirect));
        assertThat(images.usedBytes(volumeFile()) >= Files.size(volumeFile())).isEqualTo(!isDirect);
        assertThat(warnings()).isEmpty();
    }

    @Test
    void aVolumeIsReservedOnlyWithAMarginAndDiscardsUnlessItIsReserved() throws IOException {
        start("ext4", 512, VolumeForm.FILE_SYSTEM, false);
        stopMachine();
        replaceDisk(4096);
        nodes.restartLacking("n1", -100L << 20); // the volume of 64 MiB would fit

        Path volume = nodes.mount("n1", "a");
        assertThat(images.usedBytes(volumeFile())).isLessThan(Files.size(volumeFile()));
        assertThat(mountOptions()).contains("discard");
        assertThat(warnings()).hasSize(1);

        nodes.restart("n1", 0);
        assertThat(warnings()).as("no further warning").hasSize(1);
        assertThat(images.usedBytes(volumeFile())).isGreaterThanOrEqualTo(Files.size(volumeFile()));
        assertThat(mountOptions()).contains("nodiscard", "rw");
        assertThat(Files.writeString(volume.resolve("rows"), "kept")).hasContent("kept");
    }

    private List<String> mountOptions() throws IOException {
        Path device = images.device(volumeFile()).orElseThrow().getFileName();
        return Files.readAllLines(Path.of("/proc/fs/ext4").resolve(device).resolve("options"));
    }

    @Test
    void irreplaceableDataGoesIfThatLiftsAFullDiskOffItsFloor() throws IOException {
        DiskBudget budget = DiskBudget.ofPercent(disk("n1", "ext4", 512), 17);
        AtomicLong keptBytes = new AtomicLong(1L << 20);
        List<Long> demands = new ArrayList<>();
        budget.setReclaimer(Expendable.KEPT_LOGS, new Reclaimer() {
            @Override
            public Outcome reclaim(Lack lack) throws IOException {
                demands.add(lack.bytesOn(folder.resolve("n1")));
                return Outcome.DONE;
            }

            @Override
            public long expendableBytes(Path disk) {
                return keptBytes.get();
            }
        });
        fillDisk(0);
        budget.deleteIrreplaceable(Need.RESERVE);
        assertThat(demands).isEmpty();

        keptBytes.set(50L << 20);
        budget.deleteIrreplaceable(Need.RESERVE);
        assertThat(demands).containsExactly(DiskBudget.diskBytes(folder.resolve("n1")) / 100 * 3);
    }

    @Test
    void aPoolKeepsItsSectorsUntilItGetsTheLabel() throws IOException {
        Files.writeString(start("ext4", 512, VolumeForm.FILE_SYSTEM, true).resolve("rows"), "kept");
        stopMachine();
        replaceDisk(4096);
        nodes.mount("n1", "a");
        assertThat(deviceOf(poolFile())).isEqualTo(new Device(512, false));
        assertThat(maxRequestKib(poolFile())).isEqualTo(4);
        assertThat(warnings()).isEmpty();

        Path pool = new LocalVolumeFiles(folder.resolve("n1")).btrfsPool();
        Subprocess.output("btrfs", "filesystem", "label", pool.toString(), "troupe-4k");
        stopMachine();

        assertThat(nodes.mount("n1", "a").resolve("rows")).hasContent("kept");
        assertThat(deviceOf(poolFile())).isEqualTo(new Device(4096, true));
        assertThat(maxRequestKib(poolFile())).isGreaterThan(4);
        assertThat(deviceOf(volumeFile())).isEqualTo(new Device(512, true));
    }

    @Test
    void aBlockVolumeWithoutDirectIoTakesAllItsWritesOnAFullDisk() throws IOException {
        Path device = start("ext4", 4096, VolumeForm.BLOCK, false);
        assertThat(deviceOf(volumeFile())).isEqualTo(new Device(512, false));
        fillDisk(0);

        byte[] content = new byte[Math.toIntExact(Files.size(volumeFile()))];
        new Random(1).nextBytes(content);
        Files.write(device, content, WRITE, DSYNC);
        assertThat(Arrays.mismatch(Files.readAllBytes(volumeFile()), content)).isEqualTo(-1);
        assertThat(warnings()).isEmpty();
    }

    /** Leaves so many bytes of the node's disk free. */
    private void fillDisk(long freeBytes) throws IOException {
        Path disk = folder.resolve("n1");
        // Root can also use the reserved blocks of ext4.
        boolean isExt4 = Files.getFileStore(disk).type().equals("ext4");
        long available = isExt4 ? disk.toFile().getFreeSpace() : disk.toFile().getUsableSpace();
        // It ends with an error if it takes the last block.
        Subprocess.run(
                "fallocate",
                "--length",
                Long.toString(available - freeBytes),
                disk.resolve("filler").toString());
        assertThat(disk.toFile().getUsableSpace()).isLessThan(freeBytes + (8 << 20));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFullDiskLosesNoConfirmedFileOfAVolumeWithoutDirectIo(boolean isPooled) throws IOException {
        start(isPooled ? "ext4" : "btrfs", 512, VolumeForm.FILE_SYSTEM, isPooled);
        stopMachine();
        if (isPooled) {
            replaceDisk(4096);
        }
        Path volume = nodes.mount("n1", "a");
        Path buffered = isPooled ? poolFile() : volumeFile();
        assertThat(deviceOf(buffered).isDirect()).isFalse();
        assertThat(maxRequestKib(buffered)).isEqualTo(4);
        fillDisk(20L << 20);

        List<byte[]> confirmed = new ArrayList<>();
        Random random = new Random(1);
        assertThatIOException().isThrownBy(() -> {
            while (true) {
                byte[] content = new byte[300_000];
                random.nextBytes(content);
                Files.write(volume.resolve("file-" + confirmed.size()), content, CREATE, WRITE, DSYNC);
                confirmed.add(content);
            }
        });
        assertThat(confirmed.size()).isBetween(1, 150); // the disk was full before the volume
        Files.delete(folder.resolve("n1/filler"));
        CopyPrograms.flush(folder.resolve("n1"));
        stopMachine();

        Path again = nodes.mount("n1", "a");
        for (int i = 0; i < confirmed.size(); i++) {
            assertThat(again.resolve("file-" + i)).hasBinaryContent(confirmed.get(i));
        }
    }

    @Test
    void aBlockVolumeWhoseSpaceCannotBeReservedKeepsSmallSectorsAndItsClaimIsWarnedAgain() throws IOException {
        start("btrfs", 512, VolumeForm.BLOCK, false);

        assertThat(deviceOf(volumeFile())).isEqualTo(new Device(512, false));
        assertThat(warnings()).singleElement().asString().contains("can lose confirmed writes", "volume-images/pv");
        assertThat(warnings()).hasSize(1);
        nodes.clock.advance(Duration.ofMinutes(30));
        assertThat(warnings()).hasSize(2);
    }

    @Test
    void aFileWithTheChecksumsOfBtrfsGetsNoDirectIo() throws IOException {
        start("btrfs", 512, VolumeForm.FILE_SYSTEM, false);

        assertThat(deviceOf(volumeFile())).isEqualTo(new Device(4096, false));
        assertThat(maxRequestKib(volumeFile())).isEqualTo(4);
        assertThat(warnings()).isEmpty();
    }

    @Test
    void aRunningVolumeOfAnOlderReleaseGetsDirectIo() throws IOException {
        Path volume = start("ext4", 512, VolumeForm.FILE_SYSTEM, false);
        Path device = images.device(volumeFile()).orElseThrow();
        Subprocess.output("losetup", "--direct-io=off", device.toString());
        Files.writeString(volume.resolve("rows"), "kept");
        nodes.restart("n1", 0);

        assertThat(warnings()).isEmpty();
        assertThat(deviceOf(volumeFile())).isEqualTo(new Device(512, true));
        stopPod();
        assertThat(nodes.mount("n1", "a").resolve("rows")).hasContent("kept");
    }

    @Test
    void aDeviceThatACrashHasLeftIsUsedAndGoesWithTheMount() throws IOException {
        start("ext4", 512, VolumeForm.FILE_SYSTEM, false);
        stopPod();
        Path left = images.attach(volumeFile());

        nodes.mount("n1", "a");

        assertThat(images.device(volumeFile())).contains(left);
        stopPod();
    }

    @ParameterizedTest
    @CsvSource({"2,1024", "8,4096", "512,4096"})
    void everyVolumeHasAJournalAndBlocksThatFitAllPages(long mebibytes, int blockBytes) throws IOException {
        Path disk = disk("n1", "ext4", 4096);
        Path file = disk.resolve("image");
        images.resize(file, mebibytes << 20);

        images.format(file, disk);

        assertThat(Subprocess.output("dumpe2fs", "-h", file.toString()))
                .contains("has_journal")
                .containsPattern("Block size: +" + blockBytes + "\n");
        images.mount(file, Files.createDirectory(folder.resolve("mount")));
    }
}
