package dev.troupe.logarchive;

import dev.troupe.node.log.LogHandover;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A compressed file with one part of a log. Its name contains all of this but the size.
 *
 * @param first the time of the first line of the original file, in nanoseconds. It identifies the part wherever it is
 * @param last no line is later
 */
record Segment(Instance instance, long first, long last, long bytes) {
    private static final Pattern NAME = Pattern.compile("([^_]+)_(\\d{1,9})_(\\d{1,19})_(\\d{1,19})\\.gz");

    /** One run of a container. */
    record Instance(String container, int attempt) {}

    static Optional<Segment> of(String name, long bytes) {
        Matcher parts = NAME.matcher(name);
        return parts.matches()
                ? Optional.of(new Segment(
                        new Instance(parts.group(1), Integer.parseInt(parts.group(2))),
                        Long.parseUnsignedLong(parts.group(3)),
                        Long.parseUnsignedLong(parts.group(4)),
                        bytes))
                : Optional.empty();
    }

    String name() {
        return instance.container() + '_' + instance.attempt() + '_' + first + '_' + last + LogHandover.COMPRESSED;
    }
}
