package dev.troupe.node.image;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.jspecify.annotations.Nullable;

/**
 * An image archive from another tool, in OCI's or Docker's format, which may be gzipped.
 *
 * @param names the full names of its images, as containerd will call them
 * @param directory the file in the archive that lists the images
 * @param renamed the corrected content of that file; empty if each image already has its name
 */
public record ImageArchiveNormalizer(Path file, List<String> names, String directory, Optional<JsonNode> renamed) {
    private static final String OCI_DIRECTORY = "index.json";
    private static final String DOCKER_DIRECTORY = "manifest.json";
    private static final int MAX_DIRECTORY_BYTES = 4 * 1024 * 1024;
    private static final int BUFFER_BYTES = 1 << 16;

    public ImageArchiveNormalizer {
        names = List.copyOf(names);
    }

    /** @throws IOException also if the file is not an image archive or contains no image */
    public static ImageArchiveNormalizer read(Path file) throws IOException {
        Optional<ImageArchiveNormalizer> oci = Optional.empty();
        Optional<ImageArchiveNormalizer> docker = Optional.empty();
        // With a larger block, the reader would skip data after the archive's end.
        try (InputStream in = open(file);
                TarArchiveInputStream tar = new TarArchiveInputStream(in, TarConstants.DEFAULT_RCDSIZE)) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                switch (name(entry)) {
                    case OCI_DIRECTORY ->
                        oci = Optional.of(
                                of(file, OCI_DIRECTORY, ArchiveIndex.ofOci(small(tar, entry), baseName(file))));
                    case DOCKER_DIRECTORY -> {
                        // Newer Docker versions write both; the other file has more information.
                        if (oci.isEmpty()) {
                            docker = Optional.of(of(
                                    file, DOCKER_DIRECTORY, ArchiveIndex.ofDocker(small(tar, entry), baseName(file))));
                        }
                    }
                    default -> {}
                }
            }
            requireOnlyPadding(in);
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            throw noArchive(file, Failures.text(e), e);
        }
        if (oci.isPresent()) {
            return oci.get();
        }
        return docker.orElseThrow(() -> noArchive(file, "it contains neither index.json nor manifest.json", null));
    }

    /** containerd would load the images before the end mark, and ignore the others. */
    private static void requireOnlyPadding(InputStream rest) throws IOException {
        for (byte[] bytes = rest.readNBytes(BUFFER_BYTES); bytes.length > 0; bytes = rest.readNBytes(BUFFER_BYTES)) {
            if (!Arrays.equals(bytes, new byte[bytes.length])) {
                throw new IOException("data follows its end. It is damaged, or several archives were joined");
            }
        }
    }

    private static IOException noArchive(Path file, String why, @Nullable Exception cause) {
        return new IOException(file + " is neither an OCI nor a Docker image archive: " + why, cause);
    }

    private static ImageArchiveNormalizer of(Path file, String directory, ArchiveIndex index) throws IOException {
        if (index.names().isEmpty()) {
            throw new IOException(directory + " lists no image");
        }
        return new ImageArchiveNormalizer(file, index.names(), directory, index.renamed());
    }

    /**
     * Writes to {@code target} an archive with the same images, each with a name that containerd finds.
     *
     * @return false if the archive needs no correction; then nothing is written
     */
    public boolean repair(Path target) throws IOException {
        boolean compressed = isGzip(file);
        if (renamed.isEmpty() && !compressed) {
            return false;
        }
        try (InputStream in = open(file);
                OutputStream out = new BufferedOutputStream(Files.newOutputStream(target), BUFFER_BYTES)) {
            if (renamed.isEmpty()) {
                in.transferTo(out);
            } else {
                copy(in, out, renamed.get().toString().getBytes(StandardCharsets.UTF_8));
            }
        }
        return true;
    }

    private void copy(InputStream in, OutputStream out, byte[] newDirectory) throws IOException {
        try (TarArchiveInputStream from = new TarArchiveInputStream(in);
                TarArchiveOutputStream to = new TarArchiveOutputStream(out)) {
            to.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            to.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            for (TarArchiveEntry entry = from.getNextEntry(); entry != null; entry = from.getNextEntry()) {
                if (name(entry).equals(directory)) {
                    TarArchiveEntry replacement = new TarArchiveEntry(entry.getName());
                    replacement.setSize(newDirectory.length);
                    to.putArchiveEntry(replacement);
                    to.write(newDirectory);
                } else {
                    to.putArchiveEntry(entry);
                    from.transferTo(to);
                }
                to.closeArchiveEntry();
            }
        }
    }

    private static InputStream open(Path archive) throws IOException {
        InputStream file = new BufferedInputStream(Files.newInputStream(archive), BUFFER_BYTES);
        return isGzip(archive) ? new GZIPInputStream(file, BUFFER_BYTES) : file;
    }

    private static boolean isGzip(Path archive) throws IOException {
        try (InputStream in = Files.newInputStream(archive)) {
            return in.read() == 0x1f && in.read() == 0x8b;
        }
    }

    private static String name(TarArchiveEntry entry) {
        String name = entry.getName();
        return name.startsWith("./") ? name.substring(2) : name;
    }

    private static JsonNode small(InputStream in, TarArchiveEntry entry) throws IOException {
        if (entry.getSize() > MAX_DIRECTORY_BYTES) {
            throw new IOException(entry.getName() + " has " + entry.getSize() + " bytes, more than the "
                    + MAX_DIRECTORY_BYTES + " allowed for a list of images");
        }
        return Json.read(in.readAllBytes());
    }

    private static String baseName(Path archive) {
        String name = archive.getFileName().toString().toLowerCase(Locale.ROOT);
        return name.replaceFirst("(\\.tar|\\.oci)?(\\.gz)?$|\\.tgz$", "").replaceAll("[^a-z0-9._-]", "-");
    }
}
