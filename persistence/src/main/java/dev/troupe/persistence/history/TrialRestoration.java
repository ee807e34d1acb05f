package dev.troupe.persistence.history;

import dev.troupe.persistence.PersistenceSettings;
import dev.troupe.persistence.encryption.KeyEncryptionKey;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.journal.CommittedRow;
import dev.troupe.persistence.journal.Snapshot;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.history.VerificationError;
import dev.troupe.protocol.history.VerificationResult;
import dev.troupe.protocol.object.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Proves that a backup restores: restores it, decrypts every row, and replays every object. */
public final class TrialRestoration {
    private TrialRestoration() {}

    /** What the trial has restored, and what the replay has found. */
    public record Result(Restoration.Restored restored, VerificationResult verification, List<StoredObject> objects) {}

    /** @param settings the settings of an empty database that nobody else uses */
    public static Result run(
            PersistenceSettings settings,
            InputStream backup,
            Restoration.Options options,
            Consumer<VerificationError> each)
            throws IOException, SQLException {
        return Restoration.within(settings, database -> {
            Restoration.Restored restored = Restoration.restore(database, settings, backup, options);
            RowCipher cipher =
                    RowCipher.open(database, KeyEncryptionKey.read(Path.of(settings.secretsKeyFile())), true);
            try (Snapshot snapshot = Snapshot.open(database, cipher)) {
                ChangeFeed.Listing newest = newest(snapshot);
                return new Result(restored, new Verification(snapshot, newest, each).run(), newest.objects());
            }
        });
    }

    private static ChangeFeed.Listing newest(Snapshot snapshot) throws SQLException {
        List<StoredObject> objects = new ArrayList<>();
        new StateAt(snapshot, snapshot.extent().head(), Set.of())
                .read(row -> Optional.ofNullable(CommittedRow.of(row).object()).ifPresent(objects::add));
        return new ChangeFeed.Listing(snapshot.extent().head(), objects);
    }
}
