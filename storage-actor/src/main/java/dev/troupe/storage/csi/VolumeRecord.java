package dev.troupe.storage.csi;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.file.DurableFiles;
import dev.troupe.protocol.file.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a node must know to unmount a volume after a crash. The file exists before the driver is called. It has the same
 * name and fields as a kubelet's.
 *
 * @param folder of this volume of this pod
 * @param attachment the name of the VolumeAttachment; empty for none
 * @param staging the path of the volume's staging folder for its driver; empty for none
 */
record VolumeRecord(Path folder, String driver, String handle, String attachment, String staging, boolean isBlock) {
    private static final String FILE = "vol_data.json";

    void write() throws IOException {
        DurableFiles.createDirectories(folder);
        byte[] content = Json.write(Json.object()
                .put("driverName", driver)
                .put("volumeHandle", handle)
                .put("attachmentID", attachment)
                .put("stagingPath", staging)
                .put("block", isBlock));
        DurableFiles.write(folder.resolve(FILE), DurableFiles.Access.READABLE, content);
    }

    /** A power failure may have left the file empty. It has ended the volume's mounts too. */
    private static boolean hasContent(Path file) throws IOException {
        return Files.exists(file) && Files.size(file) > 0;
    }

    /** Deletes the folders without a record in a folder of volumes. No driver can be asked about them. */
    static void deleteUnrecorded(Path volumes) throws IOException {
        if (Files.isDirectory(volumes)) {
            try (Stream<Path> folders = Files.list(volumes)) {
                for (Path folder : folders.toList()) {
                    if (!hasContent(folder.resolve(FILE))) {
                        FileTrees.delete(folder);
                    }
                }
            }
        }
    }

    /** The records in a folder of volumes. */
    static List<VolumeRecord> in(Path volumes) throws IOException {
        List<VolumeRecord> found = new ArrayList<>();
        if (Files.isDirectory(volumes)) {
            try (Stream<Path> folders = Files.list(volumes)) {
                for (Path folder : folders.toList()) {
                    Path file = folder.resolve(FILE);
                    if (hasContent(file)) {
                        found.add(read(folder, Json.read(Files.readString(file))));
                    }
                }
            }
        }
        return found;
    }

    private static VolumeRecord read(Path folder, JsonNode content) {
        return new VolumeRecord(
                folder,
                Json.text(content, "driverName"),
                Json.text(content, "volumeHandle"),
                Json.text(content, "attachmentID"),
                Json.text(content, "stagingPath"),
                content.path("block").asBoolean());
    }

    boolean isSameVolume(VolumeRecord other) {
        return driver.equals(other.driver) && handle.equals(other.handle);
    }
}
