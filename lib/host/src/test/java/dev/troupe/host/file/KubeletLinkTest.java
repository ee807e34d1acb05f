package dev.troupe.host.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubeletLinkTest {
    @Test
    void leadsFromAKubeletsFolderToTheNodes(@TempDir Path root) throws IOException {
        assertThat(KubeletLink.to(root))
                .isEqualTo(new KubeletLink(Path.of("/var/lib/kubelet"), root.resolve("kubelet")));
        KubeletLink link = new KubeletLink(root.resolve("link"), Files.createDirectory(root.resolve("node")));
        link.create();
        Files.createFile(link.link().resolve("file"));

        link.remove();

        assertThat(link.link()).doesNotExist();
        assertThat(link.folder().resolve("file")).exists();
    }

    @Test
    void whatBelongsToOthersStays(@TempDir Path root) throws IOException {
        Path folder = Files.createDirectory(root.resolve("folder"));
        for (Path other : List.of(folder, Files.createSymbolicLink(root.resolve("link"), folder))) {
            KubeletLink link = new KubeletLink(other, root.resolve("node"));
            link.create();
            link.remove();
            assertThat(Files.isSameFile(other, folder)).isTrue();
        }
    }
}
