package dev.troupe.nodeprocess;

import dev.troupe.protocol.node.ImageStore;
import dev.troupe.protocol.volume.ImageMounts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The images of a node whose containers are simulated. */
record NoImages(Path inbox) implements ImageStore, ImageMounts {
    @Override
    public List<String> load(Path archive) throws IOException {
        throw new IOException("the simulated runtime needs no images");
    }

    @Override
    public void mount(String image, Path target) throws IOException {
        throw new IOException("the simulated runtime has no images");
    }

    @Override
    public void unmount(Path target) {}
}
