package dev.troupe.kubeletapi;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.expression.SafeRegex;
import dev.troupe.httpserver.Query;
import dev.troupe.httpserver.QueryText;
import dev.troupe.protocol.node.LogSearch;
import dev.troupe.protocol.node.NodePaths;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Converts a {@link LogSearch} to a request for {@link NodePaths#LOGS} and back, and defines the lines of the answer.
 *
 * <p>The answer has one JSON object in each line. Log lines begin with {@link #LINE} and marks with {@link #MARK}, both
 * followed by a time of {@link #TIME_LENGTH} characters, so that answers can be merged without parsing them. A mark says
 * that no earlier lines follow. Empty lines show that the node is still searching. All other lines are notices.
 */
public final class LogSearches {
    public static final String LINE = "{\"time\":\"";
    public static final String MARK = "{\"upTo\":\"";
    public static final int TIME_LENGTH = 30;

    /** The most lines that {@code tail} can ask for. */
    public static final int MAX_TAIL = 10_000;

    private static final int MAX_GREP_CHARACTERS = 1024;
    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(9).toFormatter(Locale.ROOT);

    private LogSearches() {}

    /** RFC 3339 in UTC with all nine digits, which sorts as text. */
    public static String time(long nanos) {
        return TIME.format(Instant.ofEpochSecond(0, nanos));
    }

    public static byte[] notice(String text) {
        return Json.write(Json.object().put("notice", text));
    }

    public static String uri(LogSearch.Scope scope) {
        return NodePaths.LOGS + query(scope);
    }

    public static String uri(LogSearch search) {
        return NodePaths.LOGS
                + query(search.scope())
                        .add("container", search.container())
                        .add("attempt", Integer.toString(search.attempt()))
                        .add("since", Long.toString(search.since()))
                        .add("until", Long.toString(search.until()))
                        .add("grep", search.grep())
                        .flag("regex", search.regex())
                        .add("tail", Integer.toString(search.tail()))
                        .flag("follow", search.follow());
    }

    private static QueryText query(LogSearch.Scope scope) {
        return new QueryText()
                .add("namespace", scope.namespace())
                .add("namespaceUid", scope.namespaceUid())
                .add("object", scope.object())
                .add("podUid", scope.podUid());
    }

    public static LogSearch.Scope scope(Query query) {
        return new LogSearch.Scope(
                query.text("namespace"), query.text("namespaceUid"), query.text("object"), query.text("podUid"));
    }

    /** @throws ApiException 400 for invalid parameters */
    public static LogSearch read(Query query) {
        return new LogSearch(
                scope(query),
                query.text("container"),
                (int) number(query, "attempt", LogSearch.ALL),
                number(query, "since", 0),
                number(query, "until", Long.MAX_VALUE),
                query.text("grep"),
                query.flag("regex"),
                tail(number(query, "tail", LogSearch.ALL)),
                query.flag("follow"));
    }

    private static long number(Query query, String name, long otherwise) {
        return Objects.requireNonNullElse(query.number(name), otherwise);
    }

    /**
     * @param lines how many of the last lines are requested, or null for all
     * @throws ApiException 400 if they are too many
     */
    public static int tail(@Nullable Long lines) {
        if (lines != null && (lines < LogSearch.ALL || lines > MAX_TAIL)) {
            throw ApiException.badRequest("tail: must be between 0 and " + MAX_TAIL + ", not " + lines);
        }
        return lines == null ? LogSearch.ALL : lines.intValue();
    }

    /**
     * The regular expression of a search, if it has one.
     *
     * @throws ApiException 400 if {@code grep} is too long or invalid
     */
    public static Optional<Predicate<String>> expression(LogSearch search) {
        if (search.grep().length() > MAX_GREP_CHARACTERS) {
            throw ApiException.badRequest("grep: must have at most " + MAX_GREP_CHARACTERS + " characters");
        }
        if (!search.regex()) {
            return Optional.empty();
        }
        try {
            com.google.re2j.Pattern pattern = SafeRegex.compile(search.grep());
            return Optional.of(line -> pattern.matcher(line).find());
        } catch (com.google.re2j.PatternSyntaxException e) {
            throw ApiException.badRequest("grep: " + Failures.text(e));
        }
    }
}
