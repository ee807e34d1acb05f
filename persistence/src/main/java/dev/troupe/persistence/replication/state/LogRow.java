package dev.troupe.persistence.replication.state;

import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.journal.PendingRow;
import dev.troupe.persistence.journal.Row;
import java.sql.SQLException;

/** A row of the journal as it will be stored, but without its revision. Secrets are encrypted. */
public record LogRow(
        String persistenceId,
        long sequenceNumber,
        String writer,
        long writtenAtMillis,
        String adapterManifest,
        int serializerId,
        String manifest,
        byte[] payload) {
    private static final int LONGEST_ID = 600;
    private static final int LONGEST_TEXT = 255;

    /** The stored form of a row. */
    public static LogRow of(PendingRow row, RowCipher cipher) {
        RowCipher.Stored stored =
                cipher.encrypt(row.persistenceId(), row.sequenceNumber(), row.manifest(), row.payload());
        return new LogRow(
                row.persistenceId(),
                row.sequenceNumber(),
                row.writer(),
                row.writtenAtMillis(),
                row.adapterManifest(),
                row.serializerId(),
                stored.manifest(),
                stored.payload());
    }

    /** The row in clear text. */
    public Row committedAt(long revision, RowCipher cipher) throws SQLException {
        RowCipher.Stored original =
                cipher.decrypt(persistenceId, sequenceNumber, new RowCipher.Stored(manifest, payload));
        return new Row(revision, persistenceId, sequenceNumber, serializerId, original.manifest(), original.payload());
    }

    /** Whether the table's columns can hold it. A row in the log that they cannot hold would stop every member. */
    public boolean fitsColumns() {
        return fits(persistenceId, LONGEST_ID)
                && fits(writer, LONGEST_TEXT)
                && fits(adapterManifest, LONGEST_TEXT)
                && fits(manifest, LONGEST_TEXT);
    }

    private static boolean fits(String text, int longest) {
        return text.length() <= longest
                && text.codePoints().noneMatch(each -> each == 0 || Character.getType(each) == Character.SURROGATE);
    }

    /** Returns an upper bound of the row's size in the log. */
    public int bytes() {
        int characters = persistenceId.length() + writer.length() + adapterManifest.length() + manifest.length();
        return payload.length + 3 * characters + 4 * Long.BYTES;
    }
}
