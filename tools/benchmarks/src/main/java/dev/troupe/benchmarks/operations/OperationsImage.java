package dev.troupe.benchmarks.operations;

import dev.troupe.host.process.Subprocess;
import dev.troupe.node.adapter.HostPrograms;
import dev.troupe.node.image.ImageArchive;
import dev.troupe.node.image.ImageContent;
import dev.troupe.node.image.ImageFile;
import dev.troupe.node.image.SmallImages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The image of the site and the database, made from this host's busybox, websocketd and PostgreSQL. */
final class OperationsImage {
    static final String PAGE = "Hello\n";
    static final int DOWNLOAD_BYTES = 30 * 65_536;

    /** The server sets the pace, because a slow reader would find the whole download in its buffers. */
    private static final String DOWNLOAD = """
            #!/bin/sh
            printf 'Content-Type: application/octet-stream\\n\\n'
            for part in $(seq 30); do head -c 65536 /dev/zero || exit; sleep 0.5; done
            """;

    private static final String LIST_FILES = """
            version=$(ls /usr/lib/postgresql | sort -n | tail -n 1)
            home=/usr/lib/postgresql/$version
            programs="/usr/bin/websocketd $home/bin/postgres $home/bin/initdb"
            ldd $programs | grep -o '/[^ :]*' | sort -u
            find -L $home/lib/plpgsql.so $home/lib/amcheck.so $home/lib/dict_snowball.so /usr/share/postgresql/$version /usr/share/zoneinfo/UTC -type f
            """;

    private OperationsImage() {}

    static void write(Path file) throws IOException {
        ImageContent image = SmallImages.webServer(HostPrograms.find("busybox"), PAGE)
                .with(ImageFile.executable("var/cgi/download", DOWNLOAD.getBytes(StandardCharsets.UTF_8)));
        for (String name : Subprocess.output("sh", "-ec", LIST_FILES).lines().toList()) {
            image = image.with(ImageFile.executable(name.substring(1), Files.readAllBytes(Path.of(name))));
            if (name.contains("/bin/")) {
                image = image.with(ImageFile.link("bin/" + Path.of(name).getFileName(), name));
            }
        }
        ImageArchive archive = new ImageArchive();
        archive.add(image, List.of("operations:1"));
        archive.write(file);
    }
}
