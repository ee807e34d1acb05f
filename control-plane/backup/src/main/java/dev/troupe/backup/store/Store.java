package dev.troupe.backup.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The file operations on a backup target. File names have slashes between directories. Each call blocks; each error
 * names the target and the cause.
 */
public interface Store extends AutoCloseable {
    /**
     * The files and directories directly in a directory, sorted, without the directory's name.
     *
     * @param directory empty for the top
     * @param after only names that sort after this text
     */
    List<String> list(String directory, String after) throws IOException;

    /** Creates or replaces a file durably. Readers never see a part of it. */
    void put(String name, Path content) throws IOException;

    InputStream open(String name) throws IOException;

    /** Gives a file another name. */
    void move(String name, String target) throws IOException;

    /** Does nothing if there is no such file. */
    void delete(String name) throws IOException;

    /** Deletes a directory with all that is below it. Does nothing if there is none. */
    void deleteTree(String directory) throws IOException;

    /** A warning with the way out, if the files that are deleted in a directory stay for ever. */
    Optional<String> keptDeletions(String directory) throws IOException;

    @Override
    void close();
}
