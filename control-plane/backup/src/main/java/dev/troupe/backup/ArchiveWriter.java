package dev.troupe.backup;

import dev.troupe.persistence.history.BackupSource;
import dev.troupe.persistence.journal.RollbackDetector;
import dev.troupe.pki.CaFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Keeps an archive current: with full backups when they are due, and with the changes between them. One thread may do each. */
public final class ArchiveWriter {
    /** How far the clocks of two control nodes may differ without a needless full backup. */
    static final Duration CLOCK_SKEW = Duration.ofSeconds(10);

    /** How often the shipped files are listed; a day can have twenty thousand. */
    private static final Duration CHECK_EVERY = Duration.ofMinutes(5);

    /** Names that are further ahead of the clock come from a wrong one. */
    private static final Duration FAR_AHEAD = Duration.ofMinutes(1);

    private static final Duration DRAFT_LIFETIME = Duration.ofHours(1);

    /** A large file that changes all the time must not fill the place. */
    private static final long CONFIGURATION_BYTES_A_SECOND = 64 << 10;

    /** After so many rounds without a change, a clone may have continued the archive. A busy journal is always ahead of its clones. */
    private static final int IDLE_ROUNDS = 3;

    private final Archive archive;
    private final ArchiveGuard guard;
    private final BackupSource journal;
    private final Spool spool;
    private final BackupSettings settings;
    private final InstantSource clock;
    private final LongSupplier nanos;
    private final AtomicReference<Instant> latest = new AtomicReference<>(Instant.EPOCH);

    /** Taken before {@link #fullBackup}. */
    private final Lock shipment = new ReentrantLock();

    private final Lock fullBackup = new ReentrantLock();

    /** The archive has the journal up to this revision; 0 while that is not known. */
    private volatile long shipped;

    private volatile Instant expired = Instant.EPOCH;
    private volatile Instant keptFrom = Instant.EPOCH;

    /** The archive is another journal's, or may be. */
    private volatile boolean refused = true;

    private volatile @Nullable BackupFile ownFull;
    private volatile @Nullable Shipped configuration;
    private volatile Instant lastShipment = Instant.EPOCH;
    private volatile Sighting newestSeen;
    private Instant checked = Instant.EPOCH;

    /** A move that fails is repeated without a further full backup. */
    private @Nullable BackupFile beforeMove;

    /** The files of the CA that the archive is known to have. */
    private byte[] authority = new byte[0];

    /** The configuration that the archive has, and when it may get the next one. */
    private record Shipped(ConfigurationDirectory directory, Optional<String> omissions, long nextNanos) {}

    /** Since when the full backup of this time has been the newest. */
    private record Sighting(Instant full, long nanos) {}

    /** @param nanos a clock that cannot be set */
    public ArchiveWriter(
            Archive archive,
            BackupSource journal,
            Spool spool,
            BackupSettings settings,
            InstantSource clock,
            LongSupplier nanos) {
        this.archive = archive;
        this.guard = new ArchiveGuard(archive, journal);
        this.nanos = nanos;
        this.newestSeen = new Sighting(Instant.EPOCH, nanos.getAsLong());
        this.journal = journal;
        this.spool = spool;
        this.settings = settings;
        this.clock = clock;
    }

    /**
     * Makes a full backup if one is due, and then deletes old ones.
     *
     * @param head the journal's newest revision
     * @return the time of the newest full backup
     */
    public Instant backUpIfDue(long head) throws IOException {
        BackupFile newest;
        try {
            newest = newestOrNew(head);
            if (isAhead()) {
                newest = returnToTheClock();
            }
        } catch (IOException e) {
            // A full place may only need room.
            try (Closeable freeing = this::expire) {
                assert freeing != null;
                throw e;
            }
        }
        expire();
        return newest.time();
    }

    private BackupFile newestOrNew(long head) throws IOException {
        fullBackup.lock();
        try {
            BackupFile newest = newestFull(head).orElse(null);
            synchronized (this) {
                authority = new byte[0]; // its file may have vanished
                addAuthority();
            }
            if (newest != null && (isDue(newest) || hasLostChanges(newest))) {
                requireOwn(archive.changes(newest.time()));
                return backUp();
            }
            return newest == null ? backUp() : newest;
        } finally {
            fullBackup.unlock();
        }
    }

    /** A rotation of the CA must not wait for the next full backup: workers refuse a control node with the old one. */
    private synchronized void addAuthority() throws IOException {
        Path pki = settings.node().pki();
        if (Files.exists(pki.resolve(CaFiles.FIRST_KEY))) {
            byte[] present = ClusterFiles.ofAuthority(pki).encode();
            if (!Arrays.equals(present, authority)) {
                archive.addAuthority(spool, present);
                authority = present;
            }
        }
    }

    private void expire() throws IOException {
        Instant now = clock.instant();
        if (!refused && !isWithin(settings.expireEvery(), expired)) {
            archive.deleteDrafts(now.minus(DRAFT_LIFETIME));
            List<BackupFile> fulls = archive.fulls();
            if (!fulls.isEmpty() && !fulls.getLast().time().equals(newestSeen.full())) {
                newestSeen = new Sighting(fulls.getLast().time(), nanos.getAsLong());
            }
            Duration witnessed = Duration.ofNanos(nanos.getAsLong() - newestSeen.nanos());
            keptFrom = Expiry.keepFrom(fulls, now, witnessed, settings);
            archive.expire(keptFrom);
            expired = now;
        }
    }

    /** The start of the retention period, as of the last expiry. */
    Instant keptFrom() {
        return keptFrom;
    }

    /** Also holds while the clock is set back a little, but not if it is set back far. */
    private boolean isWithin(Duration span, Instant time) {
        return Duration.between(time, clock.instant()).abs().compareTo(span) < 0;
    }

    private boolean isAhead() {
        return Objects.requireNonNull(latest.get()).isAfter(clock.instant().plus(FAR_AHEAD));
    }

    /** Makes a full backup with the clock's time, and only then moves the files away that would sort after it. */
    private BackupFile returnToTheClock() throws IOException {
        shipment.lock();
        fullBackup.lock();
        Instant ahead = Objects.requireNonNull(latest.getAndSet(Instant.EPOCH));
        try {
            BackupFile full = beforeMove == null ? backUp() : beforeMove;
            beforeMove = full;
            archive.setAside(full.time().plusMillis(1));
            beforeMove = null;
            shipped = full.head();
            lastShipment = full.time();
            return full;
        } catch (IOException | RuntimeException e) {
            notBefore(ahead);
            throw e;
        } finally {
            fullBackup.unlock();
            shipment.unlock();
        }
    }

    /** Somebody has deleted files, or they went to another disk while a share was not mounted. */
    private boolean hasLostChanges(BackupFile full) throws IOException {
        long expected = shipped;
        if (expected <= full.head() || isWithin(CHECK_EVERY, checked)) {
            return false;
        }
        boolean lost =
                Chain.from(full, archive.changes(full.time()), null).end().head() < expected;
        if (!lost) {
            checked = clock.instant();
        }
        return lost;
    }

    private boolean isDue(BackupFile newest) {
        return !clock.instant().isBefore(newest.time().plus(settings.interval()));
    }

    /**
     * The newest one of the journal's era.
     *
     * @throws IOException if the archive has a later era or another journal: a recovery must not take this journal instead
     */
    private Optional<BackupFile> newestFull(long head) throws IOException {
        long era = head / RollbackDetector.ERA;
        List<BackupFile> fulls = archive.fulls();
        if (fulls.stream().anyMatch(full -> full.era() > era)) {
            refused = true;
            throw new IOException(archive + " has backups of a cluster that was restored from this one. If this cluster"
                    + " is the one that counts, name another place, or move those backups away");
        }
        List<BackupFile> ofEra =
                fulls.stream().filter(full -> full.era() == era).toList();
        BackupFile newest = ofEra.isEmpty() ? null : ofEra.getLast();
        if (newest != null && (refused || !newest.equals(ownFull))) {
            requireOwn(ofEra);
            requireOwn(archive.changes(newest.time()));
            ownFull = newest;
        }
        refused = false;
        fulls.forEach(full -> notBefore(full.time()));
        return Optional.ofNullable(newest);
    }

    private void requireOwn(List<BackupFile> files) throws IOException {
        if (guard.refuses(files)) {
            refused = true;
            throw guard.refusal();
        }
    }

    /** What the configuration in the archive lacks, as far as this writer has shipped it. */
    Optional<String> omissions() {
        return Optional.ofNullable(configuration).flatMap(Shipped::omissions);
    }

    /** A warning if expired backups stay in the place. */
    Optional<String> keptDeletions() throws IOException {
        return archive.keptDeletions();
    }

    private void shipConfiguration() throws IOException {
        Shipped before = configuration;
        ConfigurationDirectory directory = ConfigurationDirectory.scan(settings);
        // A node.conf that is away for a moment must not leave the newest backup without a configuration.
        if (directory.files().containsKey(ClusterFiles.NODE_CONF)
                && (before == null
                        || (!directory.equals(before.directory()) && nanos.getAsLong() - before.nextNanos() >= 0))) {
            ClusterFiles files = ClusterFiles.read(settings.node(), directory);
            archive.addClusterFiles(spool, now(), files);
            shipped(directory, files);
        }
    }

    private void shipped(ConfigurationDirectory directory, ClusterFiles files) {
        Duration rest = Duration.ofSeconds(files.bytes() / CONFIGURATION_BYTES_A_SECOND);
        configuration = new Shipped(directory, files.omissions(), nanos.getAsLong() + rest.toNanos());
    }

    private BackupFile backUp() throws IOException {
        fullBackup.lock();
        try {
            Instant begin = now();
            ConfigurationDirectory directory = ConfigurationDirectory.scan(settings);
            ClusterFiles files = ClusterFiles.read(settings.node(), directory);
            BackupFile full = archive.addFull(
                    spool, begin, files, out -> Optional.of(new BackupFile(begin, 0, journal.writeAll(out, begin))));
            shipped(directory, files);
            expired = Instant.EPOCH;
            return full;
        } finally {
            fullBackup.unlock();
        }
    }

    /**
     * Ships all new changes, or a full backup if the archive has nothing that they continue.
     *
     * @param head the journal's newest revision, as far as this node knows
     */
    public void ship(long head) throws IOException {
        shipment.lock();
        try {
            if (shipped == 0 || refused) {
                shipped = resume(head);
            }
            if (isAhead()) {
                returnToTheClock();
            }
            shipChanges(head);
            shipConfiguration();
        } finally {
            shipment.unlock();
        }
    }

    /** As {@link #ship}, for a caller that ships rarely: it continues the newest backup, and not its own last shipment. */
    void catchUp(long head) throws IOException {
        shipment.lock();
        try {
            shipped = 0;
            ship(head);
        } finally {
            shipment.unlock();
        }
    }

    private void shipChanges(long head) throws IOException {
        addAuthority();
        long after = shipped;
        if (after > 0 && after >= head) {
            return;
        }
        if (after > 0 && !isWithin(settings.shipEvery().multipliedBy(IDLE_ROUNDS), lastShipment)) {
            requireOwn(archive.changes(lastShipment));
        }
        Optional<BackupFile> changes = after == 0
                ? Optional.empty()
                : archive.add(
                        spool,
                        out -> journal.writeChanges(after, out, clock.instant()).stream()
                                .mapToObj(newest -> new BackupFile(now(), after, newest))
                                .findFirst());
        BackupFile file = changes.isPresent() ? changes.get() : backUp();
        shipped = file.head();
        lastShipment = file.time();
    }

    /** Where an earlier run has stopped; 0 if this journal does not continue it. */
    private long resume(long head) throws IOException {
        BackupFile full = newestFull(head).orElse(null);
        if (full == null) {
            return 0;
        }
        Chain chain = Chain.from(full, archive.changes(full.time()), null);
        BackupFile end = chain.end();
        notBefore(end.time());
        lastShipment = end.time();
        return chain.gap().isEmpty()
                        && journal.continuesFrom(end.head(), end.time().plus(CLOCK_SKEW))
                ? end.head()
                : 0;
    }

    /** The time for a name. It never goes back, because names give the order of the files. */
    private Instant now() {
        Instant time = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        return latest.updateAndGet(before -> time.isAfter(before) ? time : before.plusMillis(1));
    }

    private void notBefore(Instant time) {
        latest.updateAndGet(before -> time.isAfter(before) ? time : before);
    }
}
