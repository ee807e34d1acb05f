package dev.troupe.backup;

import dev.troupe.backup.store.BackupTarget;
import dev.troupe.persistence.history.BackupSource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the backups that a cluster has made with its former keys, once those with the present key cover the retention period.
 *
 * <p>A key does not prove whose backups it opens, because clones and restored clusters have the same one. The journal proves it, but only
 * until it is compacted. So the proof is made soon after the key is replaced, and is stored in the present archive as a
 * <i>claim</i>. A claim also has the former key, so any control node can act on it, also after a restore.
 */
final class FormerKeys {
    private static final Logger LOG = LoggerFactory.getLogger(FormerKeys.class);
    private static final String CLAIMS = "former-keys";

    private final BackupTarget place;
    private final BackupKey key;
    private final BackupSource journal;
    private final Spool spool;
    private final BackupSettings.Node node;

    /** The backups with this key are this cluster's as long as they end at this time. */
    record Claim(Instant end, BackupKey key) {
        static Claim parse(String text) throws IOException {
            return new Claim(Instant.parse(text.lines().findFirst().orElse("")), BackupKey.parse(text, CLAIMS));
        }

        String text() {
            return end + "\n" + key.text();
        }

        String path() {
            return CLAIMS + '/' + key.cluster() + ".age";
        }
    }

    /** @param key the present one, whose archive in the place must be this journal's */
    FormerKeys(BackupTarget place, BackupKey key, BackupSource journal, Spool spool, BackupSettings.Node node) {
        this.place = place;
        this.key = key;
        this.journal = journal;
        this.spool = spool;
        this.node = node;
    }

    /** Claims the backups of the keys that this node has had, if they are this journal's. Returns those that it could not prove. */
    List<Claim> claim(long head) throws IOException {
        List<Claim> unproven = new ArrayList<>();
        List<BackupKey> formerKeys = BackupKey.known(node.pki()).stream()
                .filter(each -> !each.cluster().equals(key.cluster()))
                .toList();
        for (BackupKey formerKey : formerKeys) {
            try (Archive present = new Archive(place, key);
                    Archive former = new Archive(place, formerKey)) {
                List<BackupFile> newest = newestFiles(former);
                if (newest.isEmpty()) {
                    continue;
                }
                Claim claim = new Claim(newest.getLast().time(), formerKey);
                boolean isClaimed = claims(present).stream().map(Claim::text).anyMatch(claim.text()::equals);
                if (!isClaimed && isOwn(former, newest, head)) {
                    add(present, claim);
                    LOG.info("the backups with the former key {} in {} will expire", formerKey.cluster(), place);
                } else if (!isClaimed) {
                    unproven.add(claim);
                }
            }
        }
        return unproven;
    }

    /** The newest full backup and the changes after it, sorted by time. */
    private static List<BackupFile> newestFiles(Archive archive) throws IOException {
        List<BackupFile> fulls = archive.fulls();
        if (fulls.isEmpty()) {
            return List.of();
        }
        return Stream.concat(
                        Stream.of(fulls.getLast()),
                        archive.changes(fulls.getLast().time()).stream())
                .sorted(Comparator.comparing(BackupFile::time))
                .toList();
    }

    /** No other cluster writes to the node's own directory, whose newest backup may be older than the journal's history. */
    private boolean isOwn(Archive former, List<BackupFile> newest, long head) throws IOException {
        BackupFile end = newest.getLast();
        boolean mayBeOwn = place.text().equals(node.backups().toString())
                ? end.head() <= head
                : journal.continuesFrom(end.head(), end.time().plus(ArchiveWriter.CLOCK_SKEW));
        return mayBeOwn && !new ArchiveGuard(former, journal).refuses(newest);
    }

    private List<Claim> claims(Archive archive) throws IOException {
        Stream.Builder<Claim> claims = Stream.builder();
        for (String name : archive.finishedNames(CLAIMS)) {
            claims.add(archive.read(
                    CLAIMS + '/' + name,
                    plain -> Claim.parse(new String(plain.readAllBytes(), StandardCharsets.UTF_8))));
        }
        return claims.build().toList();
    }

    private void add(Archive archive, Claim claim) throws IOException {
        archive.add(spool, claim.path(), new ByteArrayInputStream(claim.text().getBytes(StandardCharsets.UTF_8)));
    }

    /** The claimed backups that the states from a time on do not need. */
    List<Claim> expired(Instant from) throws IOException {
        try (Archive present = new Archive(place, key)) {
            if (present.existingFulls().getFirst().time().isAfter(from)) {
                return List.of();
            }
            return claims(present).stream()
                    .filter(claim -> claim.end().isBefore(from))
                    .toList();
        }
    }

    /**
     * Deletes backups that have {@link #expired}, after it has verified those of the present key. An interrupted run can be repeated.
     *
     * @throws IOException if they stay
     */
    void delete(Claim claim, Instant from) throws IOException {
        try (Archive present = new Archive(place, key);
                Archive former = new Archive(place, claim.key())) {
            Optional<Instant> end =
                    newestFiles(former).stream().map(BackupFile::time).max(Comparator.naturalOrder());
            if (end.filter(claim.end()::isBefore).isPresent()) {
                LOG.info(
                        "the backups with the former key {} in {} were continued",
                        claim.key().cluster(),
                        place);
                present.delete(claim.path());
                return;
            }
            List<VolumeBackup> volumes = former.volumes().list();
            if (!volumes.isEmpty() && volumes.getLast().time().isAfter(from)) {
                throw new IOException(
                        "a volume was backed up with the key " + claim.key().cluster() + " at "
                                + volumes.getLast().time() + ". Check that every control node has the new key");
            }
            try (Download trial = new Download(present, null)) {
                var _ = trial.journal(_ -> {});
            }
            if (!volumes.isEmpty()) {
                present.volumes().takeOver(former.volumes(), from, spool);
            }
            BlobArchive.takeOver(present, former, spool);
            takeOverClaims(present, former);
            former.deleteAll();
            present.delete(claim.path());
            LOG.info(
                    "deleted the backups with the former key {} in {}",
                    claim.key().cluster(),
                    place);
        }
    }

    /** The key may have been replaced twice within the retention period. */
    private void takeOverClaims(Archive present, Archive former) throws IOException {
        List<String> known = claims(present).stream().map(Claim::path).toList();
        for (Claim earlier : claims(former)) {
            if (!known.contains(earlier.path()) && !earlier.key().cluster().equals(key.cluster())) {
                add(present, earlier);
            }
        }
    }
}
