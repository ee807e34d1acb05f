package dev.troupe.server;

/** The version of this program. */
public final class TroupeVersion {
    /** The same as in {@code pom.xml}; a test compares. */
    public static final String TEXT = "0.1.0";

    private TroupeVersion() {}
}
