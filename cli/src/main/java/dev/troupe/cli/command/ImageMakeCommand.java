package dev.troupe.cli.command;

import dev.troupe.node.adapter.HostPrograms;
import dev.troupe.node.image.ImageArchive;
import dev.troupe.node.image.SmallImages;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code troupe image make}. */
@Command(
        name = "make",
        description = "Writes an archive with a small image of this host's static busybox, under the given names.")
public final class ImageMakeCommand implements Callable<Integer> {
    @Parameters(paramLabel = "FILE", index = "0")
    private Path file = Path.of("image.tar");

    @Parameters(paramLabel = "NAME", index = "1..*", arity = "1..*")
    private List<String> names = List.of();

    @Override
    public Integer call() {
        Path busybox = HostPrograms.search("busybox")
                .orElseThrow(
                        () -> new IllegalStateException("no busybox on this host; install the package busybox-static"));
        ImageArchive archive = new ImageArchive();
        archive.add(SmallImages.busybox(busybox), names);
        archive.write(file);
        return 0;
    }
}
