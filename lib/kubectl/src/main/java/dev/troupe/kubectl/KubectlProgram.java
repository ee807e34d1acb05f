package dev.troupe.kubectl;

import java.io.IOException;
import java.nio.file.Path;

/** Finds an installed kubectl, or downloads it. */
public final class KubectlProgram {
    private KubectlProgram() {}

    public static boolean isInstalled() {
        return ProgramDownload.onPath("kubectl") != null;
    }

    /** The program's path. */
    public static Path find() throws IOException, InterruptedException {
        Path installed = ProgramDownload.onPath("kubectl");
        return installed != null ? installed : download();
    }

    /**
     * The kubectl of a fixed version, so that tests do not depend on the machine: older ones can lose the first
     * messages of {@code exec}. An installed one only where none can be downloaded for the processor.
     */
    public static Path matching() throws IOException, InterruptedException {
        return ProgramDownload.isOffered() ? download() : find();
    }

    private static Path download() throws IOException, InterruptedException {
        return ofVersion(ProgramRelease.KUBECTL_MINOR);
    }

    /**
     * A kubectl of this minor version.
     *
     * @throws IOException if it cannot be downloaded
     */
    public static Path ofVersion(int minor) throws IOException, InterruptedException {
        return ProgramDownload.get(ProgramRelease.kubectl(minor));
    }
}
