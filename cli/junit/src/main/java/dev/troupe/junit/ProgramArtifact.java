package dev.troupe.junit;

import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/**
 * The artifact {@code troupe-program} or {@code troupe-containers} on the class path. Each has a compressed tar archive with a part of a Linux
 * file system. The caller must hold the lock of the home directory.
 *
 * @param resource the name of its resources, without their suffixes
 * @param id its version and checksum
 */
record ProgramArtifact(String resource, String id) {
    private static final ClassLoader RESOURCES = ProgramArtifact.class.getClassLoader();
    private static final int BUFFER_BYTES = 1 << 16;

    /** @param processor {@code amd64} or {@code aarch64} */
    static Optional<ProgramArtifact> program(String processor) throws IOException {
        return find("dev/troupe/program/linux-" + processor);
    }

    /** The artifact {@code troupe-containers} that belongs to this program. */
    Optional<ProgramArtifact> containers() throws IOException {
        return find(resource + "-containers");
    }

    private static Optional<ProgramArtifact> find(String resource) throws IOException {
        try (InputStream id = RESOURCES.getResourceAsStream(resource + ".id")) {
            return id == null
                    ? Optional.empty()
                    : Optional.of(new ProgramArtifact(
                            resource, new String(id.readAllBytes(), StandardCharsets.UTF_8).strip()));
        }
    }

    /** Whether an entry of the class path is one of these artifacts. */
    static boolean isOne(Path entry) {
        return String.valueOf(entry.getFileName()).matches("troupe-(program|containers)-.*");
    }

    /** Returns a copy of a jar that the program's artifact has beside its archive. */
    Path jar(String name, Path home) throws IOException {
        Path jar = Files.createDirectories(home.resolve("jars-" + id)).resolve(name + ".jar");
        if (!Files.exists(jar) || Files.size(jar) == 0) {
            Path draft = home.resolve("unpacking.jar");
            try (InputStream in = open("." + name + ".jar")) {
                Files.copy(in, draft, StandardCopyOption.REPLACE_EXISTING);
            }
            Files.move(draft, jar, StandardCopyOption.REPLACE_EXISTING);
        }
        return jar;
    }

    /**
     * Opens the tar archive. The JDK cannot read xz, and the library that can must stay off the class path of the tests.
     *
     * @param xzLibrary the {@link #jar} {@code xz}
     */
    InputStream openArchive(Path xzLibrary) throws IOException {
        URLClassLoader xz = new URLClassLoader(new URL[] {xzLibrary.toUri().toURL()}, null);
        try {
            Object archive = xz.loadClass("org.tukaani.xz.XZInputStream")
                    .getConstructor(InputStream.class)
                    .newInstance(new BufferedInputStream(open(".tar.xz"), BUFFER_BYTES));
            return new FilterInputStream((InputStream) archive) {
                @Override
                public void close() throws IOException {
                    try (xz) {
                        super.close();
                    }
                }
            };
        } catch (ReflectiveOperationException e) {
            xz.close();
            throw new IOException("cannot read " + resource + ".tar.xz with " + xzLibrary + ": " + e, e);
        }
    }

    private InputStream open(String suffix) throws IOException {
        InputStream in = RESOURCES.getResourceAsStream(resource + suffix);
        if (in == null) {
            throw new IOException(
                    "the class path has no " + resource + suffix + "; use the same version of all artifacts of Troupe");
        }
        return in;
    }
}
