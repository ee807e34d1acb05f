package dev.troupe.kubectl;

import dev.troupe.api.KubernetesVersion;
import java.io.IOException;
import java.nio.file.Path;

/** Finds an installed kubectl, or downloads it. */
public final class KubectlProgram {
    private KubectlProgram() {}

    /** The program's path. */
    public static Path find() throws IOException, InterruptedException {
        Path installed = ProgramDownload.onPath("kubectl");
        return installed != null ? installed : ofVersion(Integer.parseInt(KubernetesVersion.MINOR));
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
