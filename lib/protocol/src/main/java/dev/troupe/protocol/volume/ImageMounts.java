package dev.troupe.protocol.volume;

import java.io.IOException;
import java.nio.file.Path;

/** Mounts the content of images. All methods block. */
public interface ImageMounts {

    /**
     * Mounts an image of this node read-only.
     *
     * @param image its name, as in the pod
     * @param target an empty directory
     */
    void mount(String image, Path target) throws IOException;

    /** Removes such a mount, and the runtime's data for it. Does nothing if there is none. */
    void unmount(Path target) throws IOException;
}
