package dev.troupe.apiserver.past;

import dev.troupe.api.ApiException;
import dev.troupe.authorization.HistoryPaths;
import dev.troupe.httpserver.PathParts;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.protocol.history.PointInTime;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A path of the API as it was: {@code /troupe/at/1234/api/v1/pods}. The revision may be followed by the time from which ages
 * count, as in {@code 1234@2026-12-01T18:00:00Z}, because a quiet cluster stays at one revision for hours.
 *
 * @param moment the segment with the revision, as sent
 * @param rest the path of the API after it
 */
public record PastPath(String moment, String rest) {
    private static final String PREFIX = HistoryPaths.AT + '/';

    /** Null for all other paths. */
    public static @Nullable PastPath of(String path) {
        if (!path.startsWith(PREFIX)) {
            return null;
        }
        int end = path.indexOf('/', PREFIX.length());
        return end < 0
                ? new PastPath(path.substring(PREFIX.length()), "/")
                : new PastPath(path.substring(PREFIX.length(), end), path.substring(end));
    }

    /** What comes before the paths of the API. */
    static String prefix(long revision, @Nullable Instant time) {
        return PREFIX + revision + (time == null ? "" : "@" + time.truncatedTo(ChronoUnit.SECONDS));
    }

    /** The request to look at the past, which needs a right of its own. */
    public RequestInfo request() {
        return new RequestInfo(false, "get", PREFIX + moment + rest, "", "", "", "", "", "");
    }

    /** @throws ApiException 400 */
    long revision() {
        String number = parts()[0];
        if (!PointInTime.NUMBER.matcher(number).matches()) {
            throw invalid();
        }
        return Long.parseLong(number);
    }

    /** @throws ApiException 400 */
    Optional<Instant> time() {
        String[] parts = parts();
        try {
            Optional<Instant> time = parts.length == 1 ? Optional.empty() : Optional.of(Instant.parse(parts[1]));
            // Ages could overflow with the years that have more digits or a sign.
            if (time.isPresent() && !Character.isDigit(parts[1].charAt(0))) {
                throw invalid();
            }
            return time;
        } catch (DateTimeParseException _) {
            throw invalid();
        }
    }

    private String[] parts() {
        List<String> decoded = PathParts.split('/' + moment);
        return String.join("", decoded).split("@", 2);
    }

    private ApiException invalid() {
        return ApiException.badRequest('"' + moment + "\" is not a revision (1234) or a revision with a time"
                + " (1234@2026-12-01T18:00:00Z); " + HistoryPaths.AT + "?at=10m finds the path of a moment");
    }
}
