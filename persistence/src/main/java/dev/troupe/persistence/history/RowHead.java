package dev.troupe.persistence.history;

import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.journal.ChunkedReads;
import dev.troupe.persistence.journal.EntrySerializer;
import dev.troupe.persistence.journal.Snapshot;
import dev.troupe.protocol.journal.EntryCodec;
import java.sql.SQLException;
import java.util.List;

/**
 * Who wrote a row of an object, and how large it is.
 *
 * @param type {@code C}, {@code U} or {@code D}
 * @param bytes on the disk
 */
record RowHead(long revision, String name, long number, char type, String user, long bytes) {
    /** The estimated size of a row's other columns and of its index entries. */
    private static final int OVERHEAD_BYTES = 250;

    private static final String ROWS =
            "SELECT ordering, persistence_id, sequence_number, pg_column_size(event_payload),"
                    + " substring(event_payload FROM 1 FOR 1500) FROM event_journal WHERE ordering > ? AND ordering <= ?"
                    + " AND event_ser_id = " + EntrySerializer.IDENTIFIER + " AND starts_with(persistence_id || '', ?)"
                    + " ORDER BY ordering LIMIT ?";

    /**
     * Limits the revisions that one query covers. Otherwise the filter by name could make it scan the whole journal.
     */
    private static final long REVISIONS_A_QUERY = 50_000;

    private static final String NEXT = "SELECT min(ordering) - 1 FROM event_journal WHERE ordering > ?";

    /** Takes the rows in the order of their revisions. */
    @FunctionalInterface
    interface Reader {
        /** Returns whether it wants more. */
        boolean take(RowHead row) throws SQLException;
    }

    /** Returns the resource of the row's object, as its key names it. */
    String resource() {
        return name.substring(0, name.indexOf('/'));
    }

    /** Reads the rows with {@code after < revision <= upTo} whose names begin with a prefix. */
    static void read(Snapshot snapshot, String prefix, long after, long upTo, Reader reader) throws SQLException {
        boolean[] more = {true};
        for (long done = after;
                more[0] && done < Math.min(upTo, snapshot.extent().head()); ) {
            long[] last = {snapshot.number(NEXT, done)};
            long end = Math.min(upTo, last[0] + REVISIONS_A_QUERY);
            ChunkedReads.read(limit -> !more[0]
                    ? 0
                    : snapshot.read(ROWS, List.of(last[0], end, prefix, limit), result -> {
                        last[0] = result.getLong(1);
                        String name = result.getString(2);
                        byte[] begin = name.startsWith(RowCipher.SECRETS)
                                ? snapshot.rows(last[0] - 1, last[0], 1)
                                        .getFirst()
                                        .payload()
                                : result.getBytes(5);
                        long bytes = result.getLong(4) + OVERHEAD_BYTES;
                        RowHead row = new RowHead(
                                last[0],
                                name,
                                result.getLong(3),
                                begin.length == 0 ? 'U' : (char) begin[0],
                                EntryCodec.user(begin),
                                bytes);
                        more[0] = more[0] && reader.take(row);
                    }));
            done = end;
        }
    }
}
