package dev.troupe.junit;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the files in the home directory that contain the path of a host's directory. */
final class HostEntries {
    private HostEntries() {}

    /** Empty if the entry or its directory is gone. */
    static Optional<Path> directoryOf(Path entry) throws IOException {
        try {
            Path directory = Path.of(Files.readString(entry));
            // After a reboot, anybody could have made a directory of this name.
            boolean isOwn = directory.isAbsolute()
                    && String.valueOf(directory.getFileName()).startsWith("troupe-")
                    && Files.getOwner(directory, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(entry));
            return isOwn ? Optional.of(directory) : Optional.empty();
        } catch (NoSuchFileException gone) {
            return Optional.empty();
        } catch (IllegalArgumentException | CharacterCodingException damagedByPowerCut) {
            return Optional.empty();
        }
    }
}
