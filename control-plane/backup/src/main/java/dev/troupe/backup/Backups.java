package dev.troupe.backup;

import dev.troupe.api.Failures;
import dev.troupe.backup.store.BackupTarget;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.persistence.history.BackupSource;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.history.BackupReport;
import dev.troupe.protocol.log.FailureLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Starts the backups of a control node. */
public final class Backups {
    /** The role in the gossip cluster of the control nodes that have a place. One of them ships. */
    public static final String ROLE = "backup-place";

    private static final FailureLog FAILURES = new FailureLog(LoggerFactory.getLogger(Backups.class), "backups");
    private static final Duration CHECK_EVERY = Duration.ofMinutes(1);
    private static final Duration INSPECT_EVERY = Duration.ofMinutes(5);

    /** A node that starts has more urgent work. */
    private static final Duration FIRST_LOCAL = Duration.ofMinutes(5);

    private final BackupSettings settings;
    private final BackupSource journal;
    private final Controller.Context context;
    private final Spool spool;

    public Backups(BackupSettings settings, BackupSource journal, Controller.Context context) throws IOException {
        this.settings = settings;
        this.journal = journal;
        this.context = context;
        this.spool = new Spool(settings.node().data().resolve("backup-spool"));
    }

    /** Keeps full backups, and the changes up to the last revocation, on this node's disk until {@code end} completes. Withdraws the reports of those that are off. */
    public void keepLocal(CompletionStage<?> end) {
        String node = settings.node().name();
        if (settings.place().isEmpty()) {
            BackupTask.withdraw(context, BackupReport.FULL, node);
            BackupTask.withdraw(context, BackupReport.CHANGES, node);
        }
        if (!settings.local()) {
            BackupTask.withdraw(context, BackupReport.LOCAL + '.' + node, node);
            return;
        }
        Path directory = settings.node().backups();
        Shipment local = new Shipment(BackupTarget.of(directory));
        RevocationWatch revocations = new RevocationWatch(context.feed());
        BackupTask.Attempt attempt = () -> {
            DurableFiles.createDirectories(directory);
            return local.backUpIfDue(revocations.latest());
        };
        BackupTask task = new BackupTask(BackupReport.LOCAL, node, directory.toString(), attempt, context);
        Runnable stop = task.start(atMostTheInterval(FIRST_LOCAL), atMostTheInterval(CHECK_EVERY));
        revocations.start(() -> task.runAfter(settings.shipEvery()));
        end.whenComplete((_, _) -> {
            revocations.close();
            stop.run();
        });
    }

    /** Ships to the place while the actor lives. */
    public Behavior<Object> shipping() {
        return Behaviors.setup(_ -> {
            BackupTarget place = settings.place().orElseThrow();
            Shipment shipment = new Shipment(place);
            Duration check = atMostTheInterval(CHECK_EVERY);
            List<Runnable> stops = List.of(
                    task(BackupReport.CHANGES, place, shipment::ship).start(Duration.ZERO, settings.shipEvery()),
                    task(BackupReport.FULL, place, new FullBackups(shipment)).start(settings.shipEvery(), check));
            Runnable stop = () -> stops.forEach(Runnable::run);
            return Behaviors.receive(Object.class)
                    .onSignal(PostStop.class, _ -> stopped(stop))
                    .onSignal(PreRestart.class, _ -> stopped(stop))
                    .build();
        });
    }

    private static Behavior<Object> stopped(Runnable stop) {
        stop.run();
        return Behaviors.same();
    }

    private BackupTask task(String kind, BackupTarget place, BackupTask.Attempt attempt) {
        return new BackupTask(kind, settings.node().name(), place.toString(), attempt, context);
    }

    private Duration atMostTheInterval(Duration time) {
        return Collections.min(List.of(time, settings.interval()));
    }

    /** Also holds while the clock is set back a little, but not if it is set back far. */
    private boolean isWithin(Duration span, Instant time) {
        return Duration.between(time, context.clock().instant()).abs().compareTo(span) < 0;
    }

    /** The full backups in the place, with a warning if expired ones would stay there. */
    private final class FullBackups implements BackupTask.Attempt {
        private final Shipment shipment;
        private Instant inspected = Instant.EPOCH;
        private String warning = "";

        FullBackups(Shipment shipment) {
            this.shipment = shipment;
        }

        @Override
        public Instant run() throws IOException {
            inspectIfDue();
            return shipment.backUpIfDue(0);
        }

        private void inspectIfDue() {
            if (isWithin(atMostTheInterval(INSPECT_EVERY), inspected)) {
                return;
            }
            inspected = context.clock().instant();
            try {
                warning = shipment.open().keptDeletions().orElse("");
            } catch (IOException e) {
                FAILURES.warn("test a deletion in", shipment.place, e);
            }
        }

        @Override
        public String warning() {
            return Stream.of(warning, shipment.formerKeysProblem, shipment.unprovenKeys)
                    .filter(text -> !text.isEmpty())
                    .collect(Collectors.joining("; "));
        }
    }

    /** Opens the place at its first use, because the S3 client is too slow to load for an actor's thread. */
    private final class Shipment {
        private final BackupTarget place;
        private @Nullable ArchiveWriter writer;
        private String directory = "";
        private long reached;
        private Instant formerKeysSeen = Instant.EPOCH;
        private Instant deletionFailed = Instant.EPOCH;

        /** Why backups with a former key stay; else empty. */
        private String formerKeysProblem = "";

        /** The outdated backups with a former key that may be another cluster's; else empty. */
        private String unprovenKeys = "";

        Shipment(BackupTarget place) {
            this.place = place;
        }

        /** A new key counts at once. */
        private ArchiveWriter open() throws IOException {
            return open(BackupKey.ofCluster(settings.node().pki()));
        }

        private synchronized ArchiveWriter open(BackupKey key) {
            if (writer == null || !key.cluster().equals(directory)) {
                writer = new ArchiveWriter(
                        new Archive(place, key), journal, spool, settings, context.clock(), System::nanoTime);
                directory = key.cluster();
            }
            return writer;
        }

        Instant ship() throws IOException {
            Instant begin = context.clock().instant();
            open().ship(context.feed().head());
            return begin;
        }

        /** @param required a revision that must not wait for the next full backup; 0 for none */
        Instant backUpIfDue(long required) throws IOException {
            BackupKey key = BackupKey.ofCluster(settings.node().pki());
            ArchiveWriter current = open(key);
            Instant newest = current.backUpIfDue(context.feed().head());
            if (required > reached) {
                current.catchUp(Math.max(required, context.feed().head()));
                reached = required;
            }
            expireFormerKeys(key, current);
            Optional<String> omissions = current.omissions();
            if (omissions.isPresent()) {
                throw new BackupTask.Incomplete(omissions.get(), newest);
            }
            return newest;
        }

        /** A failure stops no backup. */
        private void expireFormerKeys(BackupKey key, ArchiveWriter current) {
            try {
                key.remember(settings.node().pki());
                if (isWithin(atMostTheInterval(INSPECT_EVERY), formerKeysSeen)) {
                    return;
                }
                formerKeysSeen = context.clock().instant();
                FormerKeys former = new FormerKeys(place, key, journal, spool, settings.node());
                unprovenKeys = former.claim(context.feed().head()).stream()
                        .filter(claim -> claim.end().isBefore(current.keptFrom()))
                        .map(claim ->
                                "the backups in the directory " + claim.key().cluster()
                                        + " have a former key and stay; delete them if they are this cluster's")
                        .collect(Collectors.joining("; "));
                if (!isWithin(settings.interval(), deletionFailed)) {
                    Instant from = current.keptFrom();
                    delete(former, former.expired(from), from);
                }
            } catch (IOException e) {
                FAILURES.warn("look for backups with a former key in", place, e);
            }
        }

        /** After a failure, the next attempt waits for an interval, because each may read all backups. */
        private void delete(FormerKeys former, List<FormerKeys.Claim> expired, Instant from) {
            try {
                for (FormerKeys.Claim claim : expired) {
                    former.delete(claim, from);
                }
                formerKeysProblem = "";
            } catch (IOException e) {
                FAILURES.warn("delete the backups with a former key in", place, e);
                deletionFailed = context.clock().instant();
                formerKeysProblem = "backups with a former key stay: " + Failures.text(e);
            }
        }
    }
}
