package dev.troupe.persistence.history;

/** The field names in a backup; see {@code docs/reference/backup-format.md}. Do not change them when classes are renamed. */
final class BackupFormat {
    static final String NAME = "troupe-journal";

    /** The name of a file with only the rows after a revision. It cannot be restored alone. */
    static final String CHANGES = "troupe-journal-changes";

    static final int VERSION = 1;
    static final String DIGEST = "SHA-256";

    /** Field of the first line: the encrypted keys of Secrets by their ids. */
    static final String KEYS = "keys";

    /** Field of the first line: the id of the journal. */
    static final String JOURNAL = "journal";

    /** Field of the first line: the mark of the row {@code head}. */
    static final String HEAD_ROW = "headRow";

    /** Field of the first line of changes: the mark of the row {@code after}. */
    static final String AFTER_ROW = "afterRow";

    private BackupFormat() {}
}
