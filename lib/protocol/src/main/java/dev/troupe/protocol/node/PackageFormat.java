package dev.troupe.protocol.node;

/** The forms in which Troupe is installed on a machine. */
public enum PackageFormat {
    DEB(".deb", "a Debian package"),
    RPM(".rpm", "an RPM package"),
    ARCHIVE(".tar.gz", "an archive");

    private final String suffix;
    private final String description;

    PackageFormat(String suffix, String description) {
        this.suffix = suffix;
        this.description = description;
    }

    /** The end of a file's name. */
    public String suffix() {
        return suffix;
    }

    /** Returns the name of the format with its article, for messages. */
    public String description() {
        return description;
    }
}
