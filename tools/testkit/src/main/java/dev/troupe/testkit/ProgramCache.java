package dev.troupe.testkit;

import java.nio.file.Path;

/** Programs that take seconds to unpack. */
public final class ProgramCache {
    private ProgramCache() {}

    /**
     * Kept between runs, so in a directory where no other user can replace the programs; the server's user must have
     * access.
     */
    public static Path postgres() {
        return "root".equals(System.getProperty("user.name"))
                ? Path.of("/var/cache/troupe/postgresql")
                : Path.of(System.getProperty("user.home"), ".cache", "troupe", "postgresql");
    }
}
