package dev.troupe.expression;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An absolute URL or an absolute path. Characters that must be escaped may be written as they are, as in Go.
 *
 * @param host with the port
 * @param path escaped
 */
record Url(String scheme, String host, String path, String query) {
    /** An authority without a port, or with a number after the only colon of its host. */
    private static final Pattern PORT = Pattern.compile("^(?:.*@)?(?:\\[[^]]*]|[^:]*)(?::[0-9]*)?$");

    private static final String ALLOWED = "-._~:/?[]@!$&'()*+,;=%";

    /** @throws IllegalArgumentException if the text is neither an absolute URL nor an absolute path */
    static Url parse(String text) {
        if (text.isEmpty() || text.chars().anyMatch(Character::isISOControl)) {
            throw refused(text);
        }
        try {
            int fragment = text.indexOf('#');
            URI uri = new URI(escape(fragment < 0 ? text : text.substring(0, fragment)));
            String authority = orEmpty(uri.getRawAuthority());
            boolean absolute = uri.getScheme() != null || text.startsWith("/");
            if (!absolute || !PORT.matcher(authority).find()) {
                throw refused(text);
            }
            return new Url(
                    orEmpty(uri.getScheme()),
                    authority.substring(authority.lastIndexOf('@') + 1),
                    orEmpty(uri.getRawPath()),
                    orEmpty(uri.getRawQuery()));
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("URL parse error: " + e.getReason() + ": " + text, e);
        }
    }

    private static IllegalArgumentException refused(String text) {
        return new IllegalArgumentException("URL parse error: \"" + text + "\" is not an absolute URL or path");
    }

    private static String escape(String text) {
        StringBuilder escaped = new StringBuilder();
        for (byte octet : text.getBytes(StandardCharsets.UTF_8)) {
            char character = (char) (octet & 0xff);
            boolean isPlain =
                    character < 0x80 && (Character.isLetterOrDigit(character) || ALLOWED.indexOf(character) >= 0);
            escaped.append(isPlain ? String.valueOf(character) : "%%%02X".formatted((int) character));
        }
        return escaped.toString();
    }

    private static String orEmpty(@Nullable String part) {
        return part == null ? "" : part;
    }

    private int portSeparator() {
        int colon = host.lastIndexOf(':');
        return colon > host.lastIndexOf(']') ? colon : host.length();
    }

    /** The host without its port, and IPv6 addresses without brackets. */
    String hostname() {
        String name = host.substring(0, portSeparator());
        return name.startsWith("[") ? name.substring(1, name.length() - 1) : name;
    }

    /** Empty if the URL has none. */
    String port() {
        int separator = portSeparator();
        return separator == host.length() ? "" : host.substring(separator + 1);
    }

    /** The values of each parameter. Invalid pairs are left out. */
    Map<String, List<String>> parameters() {
        Map<String, List<String>> values = new TreeMap<>();
        for (String pair : query.split("&", -1)) {
            if (!pair.isEmpty() && !pair.contains(";")) {
                int equals = pair.indexOf('=');
                String name = equals < 0 ? pair : pair.substring(0, equals);
                values.computeIfAbsent(decode(name), _ -> new ArrayList<>())
                        .add(equals < 0 ? "" : decode(pair.substring(equals + 1)));
            }
        }
        return values;
    }

    private static String decode(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }
}
