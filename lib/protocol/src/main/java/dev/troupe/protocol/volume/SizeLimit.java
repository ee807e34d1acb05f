package dev.troupe.protocol.volume;

import dev.troupe.api.TroupeAnnotations;
import java.util.List;
import java.util.Optional;

/** How a node limits the size of volumes of the built-in provisioner. */
public enum SizeLimit {
    /** The volume is a file system of its own, in a file. */
    FILE_SYSTEM("file-system"),
    /** The node cannot, or an earlier release has created the volume. */
    NONE("none");

    /** An annotation on nodes and claims, and an attribute of volumes. */
    public static final String KEY = "local.troupe.dev/size-limit";

    private final String text;

    SizeLimit(String text) {
        this.text = text;
    }

    /** The value of {@link #KEY}. */
    public String text() {
        return text;
    }

    /** {@link #NONE} for an unknown or missing value. */
    public static SizeLimit of(String text) {
        return find(text).orElse(NONE);
    }

    /** A sentence if a claim has a value that is not understood. */
    public static List<String> complaints(String text) {
        return text.isEmpty() || find(text).isPresent()
                ? List.of()
                : List.of("the annotation " + KEY + ' '
                        + TroupeAnnotations.find(KEY).orElseThrow().complaint(text));
    }

    /** Empty for an unknown or missing value. */
    public static Optional<SizeLimit> find(String text) {
        return TroupeAnnotations.parse(KEY, text).map(word -> word.equals(NONE.text) ? NONE : FILE_SYSTEM);
    }
}
