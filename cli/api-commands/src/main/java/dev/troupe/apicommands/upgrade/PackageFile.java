package dev.troupe.apicommands.upgrade;

import dev.troupe.api.codec.TextFile;
import dev.troupe.host.file.FileDigest;
import dev.troupe.protocol.node.PackageFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A package of Troupe on this machine.
 *
 * @param sha256 its digest, by which nodes know it
 */
public record PackageFile(Path path, PackageFormat format, String sha256) {
    public static PackageFile read(Path path) throws IOException {
        TextFile.requireContent(path);
        if (!Files.isRegularFile(path)) {
            throw new IOException("there is no file " + path);
        }
        for (PackageFormat format : PackageFormat.values()) {
            if (path.toString().endsWith(format.suffix())) {
                return new PackageFile(path, format, FileDigest.sha256(path));
            }
        }
        throw new IOException(path + " is no package: its name must end with .deb, .rpm or .tar.gz");
    }

    /** Judges by the file's name, which need not name a processor. A node also tries the program before it installs it. */
    boolean mayRunOn(String architecture) {
        String name = path.getFileName().toString();
        if (name.contains("amd64") || name.contains("x86_64")) {
            return architecture.equals("amd64");
        }
        if (name.contains("arm64") || name.contains("aarch64")) {
            return architecture.equals("arm64");
        }
        return true;
    }
}
