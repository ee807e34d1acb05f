package dev.troupe.routes.ingress;

import static dev.troupe.routes.ingress.NginxValues.require;

import dev.troupe.routes.HeaderNames;
import dev.troupe.routes.RouteFilter;
import dev.troupe.routes.RouteFilter.ResponseHeader.Mode;
import dev.troupe.routes.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A snippet of nginx's configuration that only sets headers. Visitors see the errors, so these quote no header's value. */
final class HeaderSnippet {
    private static final Pattern TOKEN = Pattern.compile("\\s++|#[^\\n]*+|(?<end>;)|(?:"
            + "(?<quoted>\"(?:[^\"\\\\]|\\\\[\"'\\\\])*+\"|'(?:[^'\\\\]|\\\\[\"'\\\\])*+')"
            + "|(?<plain>(?:\\$\\{\\w++}|[^\\s;{}\"'\\\\])++))(?![^\\s;])");

    /** The proxy passes WebSockets on by itself. */
    private static final Pattern NEEDLESS = Pattern.compile(
            "(?i)proxy_set_header (Upgrade \\$http_upgrade|Connection (upgrade|\\$connection_upgrade|\\$http_connection)?)");

    private static final int MAX_CHARS = 16_384;
    private static final int MAX_VARIABLES = 32;

    final List<RouteFilter.SetHeader> request = new ArrayList<>();

    /** Those of {@link #request} that an authentication service gets too. */
    final List<RouteFilter.SetHeader> input = new ArrayList<>();

    /** Removes headers of the backend's response, before the proxy adds its own. */
    final List<RouteFilter> hidden = new ArrayList<>();

    final List<RouteFilter> response = new ArrayList<>();

    private HeaderSnippet() {}

    /**
     * Empty if the annotation is absent or invalid.
     *
     * @param check throws IllegalArgumentException for headers that this annotation cannot set
     */
    static HeaderSnippet of(NginxValues values, String annotation, Consumer<HeaderSnippet> check) {
        HeaderSnippet none = new HeaderSnippet();
        return values.peek(annotation).isEmpty() ? none : values.get(annotation, text -> parse(text, check), none);
    }

    private static HeaderSnippet parse(String text, Consumer<HeaderSnippet> check) {
        require(
                text.length() <= MAX_CHARS
                        && text.chars().filter(each -> each == '$').count() <= MAX_VARIABLES,
                "it has more than " + MAX_CHARS + " characters or " + MAX_VARIABLES + " variables");
        HeaderSnippet snippet = new HeaderSnippet();
        List<String> words = new ArrayList<>();
        Matcher token = TOKEN.matcher(text);
        for (int at = 0; at < text.length(); at = token.end()) {
            require(token.region(at, text.length()).lookingAt(), "it is no plain list of directives that set headers");
            if (token.group("quoted") instanceof String quoted) {
                words.add(quoted.substring(1, quoted.length() - 1).replaceAll("\\\\(.)", "$1"));
            } else if (token.group("plain") instanceof String plain) {
                words.add(plain);
            } else if (token.group("end") != null) {
                require(words.size() > 1, "a directive names no header");
                if (!NEEDLESS.matcher(String.join(" ", words)).matches()) {
                    snippet.add(words.getFirst(), words.subList(1, words.size()));
                }
                words.clear();
            }
        }
        require(words.isEmpty(), "it does not end with a semicolon");
        check.accept(snippet);
        return snippet;
    }

    private void add(String directive, List<String> words) {
        switch (directive) {
            case "proxy_set_header", "grpc_set_header" -> {
                require(words.size() == 2, directive + " needs a name and a value");
                request.add(new RouteFilter.SetHeader(name(words.getFirst()), value(words.getLast())));
            }
            case "add_header" -> {
                boolean always = words.size() == 3 && words.getLast().equals("always");
                require(always || words.size() == 2, directive + " needs a name and a value");
                Mode mode = always ? Mode.ADD : Mode.ADD_UNLESS_ERROR;
                response.add(new RouteFilter.ResponseHeader(name(words.getFirst()), value(words.get(1)), mode));
            }
            case "proxy_hide_header" -> {
                require(words.size() == 1, directive + " needs one name");
                hidden.add(new RouteFilter.ResponseHeader(name(words.getFirst()), value(""), Mode.REPLACE));
            }
            case "more_set_headers", "more_clear_headers", "more_set_input_headers", "more_clear_input_headers" ->
                words.forEach(line -> addLine(directive, line));
            default ->
                throw new IllegalArgumentException(
                        (directive.matches("[a-z_]{1,40}") ? directive : "a directive") + " does not set a header");
        }
    }

    private void addLine(String directive, String line) {
        String[] parts = line.split(":", 2);
        String name = name(parts[0].strip());
        Template value = value(parts.length == 2 && directive.startsWith("more_set") ? parts[1] : "");
        if (directive.contains("input")) {
            input.add(new RouteFilter.SetHeader(name, value));
            request.add(input.getLast());
        } else {
            response.add(new RouteFilter.ResponseHeader(name, value, Mode.REPLACE));
        }
    }

    private static String name(String text) {
        require(text.matches("\\w[\\w.-]*"), "it has an option, a wildcard or an invalid name of a header");
        HeaderNames.requireChangeable(text);
        return text;
    }

    private static Template value(String text) {
        require(!text.matches("(?s).*\\$\\{?\\d.*"), "a header cannot have the groups of a path");
        return new Template(text.replaceAll("\\s", " "), true);
    }
}
