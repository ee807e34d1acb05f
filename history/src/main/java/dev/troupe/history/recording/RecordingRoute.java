package dev.troupe.history.recording;

import static dev.troupe.history.query.LineResponse.line;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.apiserver.node.LogTails;
import dev.troupe.apiserver.node.PastUsages;
import dev.troupe.history.logs.LogExport;
import dev.troupe.history.query.HistoryLimits;
import dev.troupe.history.query.HistoryParts;
import dev.troupe.history.query.HistoryRoute;
import dev.troupe.history.usage.UsageExport;
import dev.troupe.httpserver.Query;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.protocol.history.JournalRange;
import dev.troupe.protocol.history.PointInTime;
import dev.troupe.protocol.history.RecordingHeader;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.usage.UsageResolution;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * {@code GET /troupe/recording?from=MOMENT[&to=MOMENT][&namespace=NAME,…]}: the lines of a recording, with what the caller may
 * read (docs/reference/recording-format.md).
 */
public final class RecordingRoute implements HistoryRoute {
    private static final int RECORDINGS_A_USER = 2;
    private static final int RECORDINGS = 3;

    private final HistoryParts parts;
    private final LogTails logs;
    private final PastUsages usages;
    private final long maxRowBytes;
    private final HistoryLimits limits = new HistoryLimits(RECORDINGS_A_USER, RECORDINGS, 0, 0, "");

    public RecordingRoute(HistoryParts parts, LogTails logs, PastUsages usages) {
        this(parts, logs, usages, RowExport.MAX_BYTES);
    }

    RecordingRoute(HistoryParts parts, LogTails logs, PastUsages usages, long maxRowBytes) {
        this.maxRowBytes = maxRowBytes;
        this.parts = parts;
        this.logs = logs;
        this.usages = usages;
    }

    @Override
    public void serve(RequestInfo info, RequestContext requestContext, UserInfo caller) {
        parts.lines(requestContext, out -> {
            HistoryLimits.Share share = limits.enter(caller.user());
            try {
                write(requestContext.query(), caller, out);
            } finally {
                share.close();
            }
        });
    }

    void write(Query query, UserInfo caller, OutputStream out) throws IOException {
        Set<String> missing = new LinkedHashSet<>();
        RecordingHeader header = header(query, missing);
        line(out, header.json());
        try {
            RowExport rows = new RowExport(parts, caller, header, maxRowBytes, missing::add);
            rows.write(out);
            new LogExport(parts, logs, caller, header, missing::add).write(rows.pods(), out);
            new UsageExport(parts, usages, caller, header, missing::add).write(rows.keys(), out);
            missing.forEach(sentence -> line(out, Json.object().put("missing", sentence)));
            line(out, Json.object().put("end", true));
        } catch (ApiException refusal) {
            // The status of the response may have been sent.
            line(out, Json.object().set("error", refusal.toStatus()));
        }
    }

    private RecordingHeader header(Query query, Set<String> missing) {
        if (!query.has("from")) {
            throw ApiException.badRequest("from: must specify the revision or time at which the recording begins");
        }
        List<String> namespaces = namespaces(query);
        ClusterHistory history = parts.history();
        Instant now = parts.clock().instant();
        Instant from = time(query, "from");
        Instant to = query.has("to") ? Collections.min(List.of(time(query, "to"), now)) : now;
        if (from.isAfter(to)) {
            throw ApiException.badRequest("the period would begin at " + from + ", after its end at " + to);
        }
        Instant begins = history.begins();
        if (to.isBefore(begins)) {
            throw ApiException.expired("the history begins at " + begins + ", after the end of the period");
        }
        long compacted = history.extent().compacted();
        if (from.isBefore(begins)) {
            from = begins;
            if (compacted > 0) {
                missing.add("The history before " + begins + " has been compacted.");
            }
        }
        long first = Math.max(compacted, history.revisionAt(new PointInTime.Time(from)));
        long last = Math.max(first, history.revisionAt(new PointInTime.Time(to)));
        UsageResolution usage = usages.resolutionAt(Duration.between(from, now));
        return new RecordingHeader(from, to, namespaces, new JournalRange(first, last), usage, Optional.empty());
    }

    private static List<String> namespaces(Query query) {
        String list = query.text("namespace");
        List<String> names = list.isEmpty()
                ? List.of()
                : Stream.of(list.split(",", -1)).distinct().toList();
        try {
            names.forEach(RecordingHeader::checkNamespace);
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest("namespace: " + Failures.text(e));
        }
        return names;
    }

    private Instant time(Query query, String name) {
        return switch (parts.moment(query, name)) {
            case PointInTime.Time(Instant time) -> time;
            case PointInTime.Revision(long revision) -> parts.history().timeOf(revision);
        };
    }
}
