package dev.troupe.protocol.node;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The container images of a node. All methods block. */
public interface ImageStore {
    /** Directory for archives that are to be loaded, on the same disk as the images. */
    Path inbox();

    /** Deletes the archives that a killed JVM has left in the inbox. Call it before the first import. */
    default void discardLeftovers() throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(inbox(), "{upload,archive,image}[0-9]*.tar")) {
            for (Path file : files) {
                Files.deleteIfExists(file);
            }
        }
    }

    /**
     * Imports an image archive, OCI's or Docker's.
     *
     * @return the full names of the images in it
     * @throws IOException also if the archive has no image for this machine's platform
     */
    List<String> load(Path archive) throws IOException;
}
