package dev.troupe.version;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The version of this program. */
public final class TroupeVersion {
    /** The version, as {@code packaging/version.sh} has printed it during the build. */
    public static final String TEXT = read();

    private TroupeVersion() {}

    private static String read() {
        try (InputStream in = Objects.requireNonNull(
                TroupeVersion.class.getResourceAsStream("version.txt"), "version.txt is missing; build with Maven")) {
            // A warning of git may precede it.
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()
                    .getLast();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
