package dev.troupe.routes;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the whole path by a text in which {@code $1} to {@code $9} are the groups of a regular expression.
 *
 * @param target a path, which may have a query; or a URL, to which the client is redirected
 * @param prefix the value of the header {@code X-Forwarded-Prefix}, or null for none
 */
public record PatternRewrite(
        Pattern pattern, Template target, @Nullable Template prefix) implements RouteFilter {
    /** @param target the new path or URL, with the query that the backend gets */
    public record Result(
            String target, boolean redirect, @Nullable String prefix) {}

    /**
     * @param raw the path as the client sent it, without dots
     * @param query the query as the client sent it, or null for none
     * @throws RequestPath.Ambiguous if the new path would lead upwards, as {@code /api../x} does with {@code /api(.*)}
     */
    public Result apply(String raw, @Nullable String query, RegexBudget budget, UnaryOperator<String> variables) {
        Matcher match = budget.matcher(pattern, RequestPath.rewritable(raw));
        if (!match.find()) {
            throw new RequestPath.Ambiguous();
        }
        UnaryOperator<String> inPath = name -> value(name, match, variables, false);
        String[] parts = target.text().split("\\?", 2);
        String path = new Template(parts[0]).expand(inPath);
        boolean redirect = Stream.of("http://", "https://", "$scheme").anyMatch(parts[0]::startsWith);
        path = redirect || path.startsWith("/") ? path : '/' + path;
        if (RequestPath.leadsUp(path)) {
            throw new RequestPath.Ambiguous();
        }
        // As in nginx, the client's parameters follow the new ones, unless the target ends with a question mark.
        boolean drops = target.text().endsWith("?");
        String own = parts.length == 1 ? "" : parts[1].replaceFirst("\\?$", "");
        String all = Stream.of(
                        new Template(own).expand(name -> value(name, match, variables, true)), drops ? null : query)
                .filter(some -> some != null && !some.isEmpty())
                .collect(Collectors.joining("&"));
        return new Result(
                all.isEmpty() ? path : path + '?' + all, redirect, prefix == null ? null : prefix.expand(inPath));
    }

    private static String value(String name, Matcher match, UnaryOperator<String> variables, boolean inQuery) {
        if (!Character.isDigit(name.charAt(0))) {
            return variables.apply(name).replace(" ", "%20");
        }
        int group = Integer.parseInt(name);
        String text = group <= match.groupCount() ? match.group(group) : null;
        return text == null ? "" : RequestPath.encoded(text, inQuery ? "%/:@" : "%/:@!$&'()*+,;=");
    }
}
