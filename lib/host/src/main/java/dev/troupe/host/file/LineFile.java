package dev.troupe.host.file;

import java.io.Closeable;
import java.io.IOException;

/** A file to which lines are appended. */
public interface LineFile extends Closeable {
    /**
     * Appends a line completely, or not at all if it fails.
     *
     * @param line the line, with its line feed
     */
    void write(byte[] line) throws IOException;
}
