package dev.troupe.api;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A URL or a relative reference, read as Kubernetes reads it with Go's {@code net/url}. {@link URI} refuses much that
 * users and their servers write: braces, bars and spaces in paths and queries, and underscores in hosts. Absent parts
 * are empty.
 *
 * @param scheme the scheme in lower case
 * @param user the user with the password, as written
 * @param host the host with the port
 * @param path escaped. After a scheme without a slash, as in {@code mailto:ann}, it is empty
 * @param query the query as written; null if there is no question mark
 */
public record GoUrl(
        String scheme,
        String user,
        String host,
        String path,
        @Nullable String query,
        String fragment) {
    private static final Pattern PARTS = Pattern.compile(
            "(?:(?<scheme>[A-Za-z][A-Za-z0-9+.-]*):)?(?://(?:(?<user>[^/?#]*)@)?(?<host>[^/?#]*))?"
                    + "(?<path>[^?#]*)(?:\\?(?<query>[^#]*))?(?:#(?<fragment>.*))?",
            Pattern.DOTALL);
    private static final Pattern HOST =
            Pattern.compile("(\\[[\\w:.%-]+]|[\\w.~!$&'()*+,;=<>\"\\P{ASCII}-]*)(?::[0-9]*)?");
    private static final Pattern CONTROL = Pattern.compile("^[^#]*\\p{Cntrl}");
    private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");
    private static final Pattern LONE_PERCENT = Pattern.compile("%(?!\\p{XDigit}{2})");
    private static final Pattern ESCAPED_PATH = Pattern.compile("[\\w.~$&+,/:;=@!'()*\\[\\]%-]*");
    private static final Pattern NOT_IN_PATH = Pattern.compile("[^\\w.~$&+,/:;=@-]");
    private static final Pattern NOT_IN_URI_PATH = Pattern.compile("[^\\w.~$&+,/:;=@!'()*%-]|" + LONE_PERCENT);
    private static final Pattern NOT_IN_URI_QUERY = Pattern.compile("[^\\w.~$&+,/:;=@!'()*?\\[\\]%-]|" + LONE_PERCENT);

    /** @throws IllegalArgumentException with the cause; it does not quote the text, which may contain a password */
    public static GoUrl parse(String text) {
        Matcher parts = PARTS.matcher(text);
        if (!parts.matches() || CONTROL.matcher(text).find()) {
            throw new IllegalArgumentException("invalid control character in URL");
        }
        String scheme = part(parts, "scheme").toLowerCase(Locale.ROOT);
        String host = part(parts, "host");
        String path = part(parts, "path");
        if (scheme.isEmpty() && text.startsWith("///")) {
            path = "//" + path;
        } else if (!scheme.isEmpty() && !path.startsWith("/")) {
            path = "";
        } else if (path.split("/", 2)[0].contains(":")) {
            throw new IllegalArgumentException("first path segment in URL cannot contain colon");
        }
        if (!HOST.matcher(host).matches()) {
            throw new IllegalArgumentException("invalid host or port");
        }
        if (LONE_PERCENT.matcher(path + '#' + part(parts, "fragment")).find()) {
            throw new IllegalArgumentException("invalid URL escape: a % must be written as %25");
        }
        // One character that needs an escape makes Go escape the whole path anew.
        String escaped = ESCAPED_PATH.matcher(path).matches() ? path : escape(NOT_IN_PATH, unescape(octets(path)));
        return new GoUrl(scheme, part(parts, "user"), host, escaped, parts.group("query"), part(parts, "fragment"));
    }

    private static String part(Matcher parts, String name) {
        return Objects.requireNonNullElse(parts.group(name), "");
    }

    /** A path in which no character has a special meaning, not even {@code %} and {@code ?}. */
    public static GoUrl ofPath(String path) {
        return new GoUrl("", "", "", escape(NOT_IN_PATH, octets(path)), null, "");
    }

    /** A path with its query, in which only what {@link URI} would refuse is escaped. */
    public static String escapeForUri(String target) {
        int query = (target + '?').indexOf('?');
        return escape(NOT_IN_URI_PATH, octets(target.substring(0, query)))
                + escape(NOT_IN_URI_QUERY, octets(target.substring(query)));
    }

    /** One character for each byte of the text's UTF-8. */
    private static String octets(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    private static String escape(Pattern which, String octets) {
        return which.matcher(octets)
                .replaceAll(found -> "%%%02X".formatted((int) found.group().charAt(0)));
    }

    private static String unescape(String octets) {
        return ESCAPE.matcher(octets)
                .replaceAll(
                        found -> Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(found.group(1)))));
    }

    /** The host without its port, and an IPv6 address without brackets. */
    public String hostname() {
        return Authority.host(host);
    }

    private String portText() {
        int colon = host.lastIndexOf(':');
        return colon > host.lastIndexOf(']') ? host.substring(colon + 1) : "";
    }

    /** The port, or the usual one of http or https. It may be too large for a port. */
    public int port() {
        if (portText().isEmpty()) {
            return scheme.equals("https") ? 443 : 80;
        }
        return (int) Double.parseDouble(portText()); // takes any number of digits
    }

    /** The path and the query, as in the first line of a request. */
    public String target() {
        return (path.isEmpty() ? "/" : path) + (query == null ? "" : '?' + query);
    }

    /** Where a link or a redirect at this URL leads. */
    public GoUrl resolve(GoUrl link) {
        if (!link.scheme.isEmpty() || !link.host.isEmpty()) {
            String itsScheme = link.scheme.isEmpty() ? scheme : link.scheme;
            return new GoUrl(itsScheme, link.user, link.host, withoutDots(link.path), link.query, link.fragment);
        }
        if (link.path.isEmpty()) {
            return new GoUrl(
                    scheme, user, host, withoutDots(path), link.query == null ? query : link.query, link.fragment);
        }
        String directory = link.path.startsWith("/") ? "" : path.substring(0, path.lastIndexOf('/') + 1);
        return new GoUrl(scheme, user, host, withoutDots(directory + link.path), link.query, link.fragment);
    }

    private static String withoutDots(String path) {
        Deque<String> kept = new ArrayDeque<>();
        String[] segments = (path.startsWith("/") ? path.substring(1) : path).split("/", -1);
        for (int i = 0; i < segments.length; i++) {
            if (segments[i].equals("..")) {
                kept.pollLast();
            }
            if (!segments[i].equals(".") && !segments[i].equals("..")) {
                kept.add(segments[i]);
            } else if (i == segments.length - 1) {
                kept.add("");
            }
        }
        return path.isEmpty() ? "" : '/' + String.join("/", kept);
    }

    /**
     * Returns the URL for Java's HTTP client, which sends neither the user nor the fragment.
     *
     * @throws IllegalArgumentException if that client cannot call the host
     */
    public URI toUri() {
        if (hostname().isEmpty()) {
            throw new IllegalArgumentException("the URL has no host");
        }
        URI uri = URI.create(scheme + "://" + host + escapeForUri(path + (query == null ? "" : '?' + query)));
        if (uri.getHost() == null) {
            throw new IllegalArgumentException("Java's HTTP client cannot call \"" + host
                    + "\": use an address, or a name of letters, digits, hyphens and dots");
        }
        return uri;
    }

    /** An absolute URL's text, without the user and the password. */
    @Override
    public String toString() {
        return scheme + "://" + host + path + (query == null ? "" : '?' + query)
                + (fragment.isEmpty() ? "" : '#' + fragment);
    }
}
