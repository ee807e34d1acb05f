package dev.troupe.persistence.history;

/** The field names in a backup; see {@code docs/backup-format.md}. Do not change them when classes are renamed. */
final class BackupFormat {
    static final String NAME = "troupe-journal";

    /** The name of a file with only the rows after a revision. It cannot be restored alone. */
    static final String CHANGES = "troupe-journal-changes";

    static final int VERSION = 1;
    static final String DIGEST = "SHA-256";

    /** Field of the first line: the encrypted keys of Secrets by their ids. */
    static final String KEYS = "keys";

    private BackupFormat() {}
}
