package dev.troupe.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.history.BackupReport;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import io.prometheus.metrics.core.metrics.Gauge;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Repeats one kind of backup, and tells its outcome to the log, to the metrics and to the ConfigMap that {@code troupe status} reads. */
final class BackupTask {
    private static final FailureLog FAILURES = new FailureLog(LoggerFactory.getLogger(BackupTask.class), "backups");
    private static final Duration LONGEST_REST = Duration.ofMinutes(5);
    private static final Gauge LAST = Gauge.builder()
            .name("troupe_backup_last_success_timestamp_seconds")
            .help("The time of the newest backup; for changes, until when they are shipped.")
            .labelNames("kind")
            .withoutExemplars()
            .register();
    private static final Gauge FAILING = Gauge.builder()
            .name("troupe_backup_failing")
            .help("1 if the last attempt has failed, else 0.")
            .labelNames("kind")
            .withoutExemplars()
            .register();

    private final String kind;
    private final String entry;
    private final String node;
    private final String place;
    private final Attempt attempt;
    private final Controller.Context context;

    private @Nullable Instant last;
    private Instant retryAt = Instant.MIN;
    private boolean stopped;
    private final AtomicBoolean isRequested = new AtomicBoolean();
    private volatile @Nullable ScheduledExecutorService executor;

    /** Does what is due, and returns the time up to which the backup reaches. */
    @FunctionalInterface
    interface Attempt {
        Instant run() throws IOException;

        /** What is wrong with the place although backups succeed; else empty. It does not block. */
        default String warning() {
            return "";
        }
    }

    /** The backup was made, but lacks something. */
    static final class Incomplete extends IOException {
        private static final long serialVersionUID = 1L;
        private final Instant reaches;

        Incomplete(String omissions, Instant reaches) {
            super(omissions);
            this.reaches = reaches;
        }
    }

    /** @param kind one of those in {@link BackupReport} */
    BackupTask(String kind, String node, String place, Attempt attempt, Controller.Context context) {
        this.kind = kind;
        this.entry = kind.equals(BackupReport.LOCAL) ? kind + '.' + node : kind;
        this.node = node;
        this.place = place;
        this.attempt = attempt;
        this.context = context;
    }

    /** Runs it on a thread of its own; the result stops it. */
    Runnable start(Duration delay, Duration pause) {
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("troupe-backup-" + kind).factory());
        executor = thread;
        thread.scheduleWithFixedDelay(this::run, delay.toMillis(), pause.toMillis(), TimeUnit.MILLISECONDS);
        return () -> {
            stop();
            thread.shutdownNow();
        };
    }

    /** Runs a started task once more after this time. Requests in the meantime share that run. It does not block. */
    void runAfter(Duration delay) {
        if (!(executor instanceof ScheduledExecutorService thread) || isRequested.getAndSet(true)) {
            return;
        }
        Runnable once = () -> {
            isRequested.set(false);
            run();
        };
        try {
            thread.schedule(once, delay.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException _) {
            // The task has been stopped.
        }
    }

    private synchronized void stop() {
        stopped = true;
        LAST.remove(kind);
        FAILING.remove(kind);
    }

    void run() {
        Instant begin = context.clock().instant();
        // A clock that is set back must not prolong the rest.
        if (begin.isBefore(retryAt) && !begin.plus(LONGEST_REST).isBefore(retryAt)) {
            return;
        }
        try {
            last = attempt.run();
            report(null);
        } catch (Incomplete e) {
            last = e.reaches;
            report(e);
        } catch (IOException | RuntimeException e) {
            // A long attempt may have read the whole journal in vain.
            Instant end = context.clock().instant();
            Duration rest = Duration.between(begin, end).multipliedBy(3);
            retryAt = end.plus(Collections.min(List.of(rest, LONGEST_REST)));
            report(e);
        }
    }

    private synchronized void report(@Nullable Exception failure) {
        if (stopped) {
            return;
        }
        if (failure != null) {
            FAILURES.warn(kind.equals(BackupReport.CHANGES) ? "ship changes to" : "keep backups in", place, failure);
        }
        FAILING.labelValues(kind).set(failure == null ? 0 : 1);
        Instant success = last;
        if (success != null) {
            LAST.labelValues(kind).set(success.getEpochSecond());
        }
        BackupReport known = reports(context).get(entry);
        String time = success != null
                ? success.truncatedTo(ChronoUnit.SECONDS).toString()
                : known != null && known.place().equals(place) ? known.last() : "";
        BackupReport report = new BackupReport(
                node,
                place,
                failure == null && kind.equals(BackupReport.CHANGES) ? "" : time,
                failure == null ? "" : Failures.text(failure),
                attempt.warning());
        if (known == null || !known.saysTheSame(report)) {
            write(context, entry, Json.toTree(report).toString());
        }
    }

    /** Removes an entry if this node has written it. */
    static void withdraw(Controller.Context context, String entry, String node) {
        BackupReport known = reports(context).get(entry);
        if (known != null && known.node().equals(node)) {
            write(context, entry, null);
        }
    }

    private static Map<String, BackupReport> reports(Controller.Context context) {
        return BackupReport.all(
                context.feed().find(BackupReport.KEY).map(StoredObject::tree).orElseGet(Json::object));
    }

    /** Does not wait, because backups must go on while objects take no writes. The next attempt repeats a lost report. */
    private static void write(Controller.Context context, String entry, @Nullable String value) {
        ResourceKey key = BackupReport.KEY;
        ObjectNode map = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
        map.putObject("metadata").put("namespace", key.namespace()).put("name", key.name());
        map.putObject("data").put(entry, value);
        WriteOptions options = WriteOptions.internal("backups", context.clock().instant());
        WriteRequest patch = new WriteRequest.Patch(key, "", WriteRequest.PatchType.MERGE, Json.write(map), options);
        WriteRequest request =
                context.feed().find(key).isPresent() ? patch : new WriteRequest.Create(key, map, options);
        context.objects()
                .write(request)
                .exceptionallyCompose(failure -> Failures.cause(failure) instanceof ApiException refusal
                                && refusal.reason().equals("AlreadyExists")
                        ? context.objects().write(patch)
                        : CompletableFuture.failedFuture(failure))
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        FAILURES.warn("write", key, failure);
                    }
                });
    }
}
