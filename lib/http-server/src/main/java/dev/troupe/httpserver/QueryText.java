package dev.troupe.httpserver;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Writes query parameters in the format that {@link Query} parses. */
public final class QueryText {
    private final StringBuilder text = new StringBuilder();

    public QueryText add(String name, String value) {
        text.append(text.isEmpty() ? '?' : '&')
                .append(name)
                .append('=')
                .append(URLEncoder.encode(value, StandardCharsets.UTF_8));
        return this;
    }

    /** Adds the parameter only if it is set. */
    public QueryText flag(String name, boolean set) {
        return set ? add(name, "true") : this;
    }

    /** Returns the query with its question mark, or an empty text if it has no parameters. */
    @Override
    public String toString() {
        return text.toString();
    }
}
