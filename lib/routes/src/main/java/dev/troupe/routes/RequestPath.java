package dev.troupe.routes;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rule for a request's path, so that no spelling of a path reaches another rule than its meaning. A raw path
 * has one character for each byte that the client has sent.
 */
public final class RequestPath {
    /** {@link #forwarded} has no spelling for a path, or its rewrite would lead upwards. */
    public static final class Ambiguous extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        public Ambiguous() {
            super("servers disagree on what this path means");
        }
    }

    private static final int HEX = 16;
    private static final Pattern DOTS = Pattern.compile("(?i)/(\\.|%2e){1,2}(/|\\z)");
    private static final Pattern PARENT = Pattern.compile("(?i)/(\\.|%2e){2}(/|\\z)");
    private static final Pattern SLASHES = Pattern.compile("//+");

    /** Some servers take these for slashes. */
    private static final Pattern SEPARATOR = Pattern.compile("(?i)%2f|%5c|\\\\");

    /** Some servers drop parameters and fragments. */
    private static final Pattern DROPPED = Pattern.compile("(?s);[^/]*|#.*");

    private static final Pattern LONE = Pattern.compile("%(?!\\p{XDigit}{2})");
    private static final Pattern KEPT = Pattern.compile("(?i)%(25|3b)");

    private RequestPath() {}

    /** The form in which paths are compared: decoded except for {@code %2F}, without dots and double slashes. */
    public static String plain(String raw) {
        return isSimple(raw) ? raw : decode(merged(withoutDots(raw)));
    }

    /** Returns the path of a rule in the form of {@link #plain}. */
    public static String ofRule(String path) {
        return plain(new String(path.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
    }

    /**
     * As {@link #plain}, for a rewrite. The percent sign and an encoded semicolon stay encoded, so that {@link #encoded} gives a
     * path with the same meaning.
     */
    static String rewritable(String raw) {
        return isSimple(raw)
                ? raw
                : plain(KEPT.matcher(LONE.matcher(raw).replaceAll("%25")).replaceAll("%25$1"));
    }

    /** Percent-encodes all but letters, digits, {@code -._~} and the kept characters. */
    static String encoded(String text, String kept) {
        StringBuilder out = new StringBuilder(text.length());
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            if (each > 0 && (Character.isLetterOrDigit(each) || "-._~".indexOf(each) >= 0 || kept.indexOf(each) >= 0)) {
                out.append((char) each);
            } else {
                out.append('%').append(HexFormat.of().withUpperCase().toHexDigits(each));
            }
        }
        return out.toString();
    }

    /** Whether a server could find {@code ..} in a raw path. */
    static boolean leadsUp(String raw) {
        return !isSimple(raw)
                && PARENT.matcher(DROPPED.matcher(SEPARATOR.matcher(raw).replaceAll("/"))
                                .replaceAll(""))
                        .find();
    }

    public static String withoutLastSlash(String path) {
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }

    /** Reads a raw part of a request as UTF-8. */
    public static String text(String raw) {
        return new String(raw.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    /**
     * The raw path for the backend: the client's, without dots. Slashes are merged only if the rule depends on it.
     *
     * @param found the rule of the plain path
     * @param rules finds the rule of a decoded path
     * @return the path, or null if a backend could take it for a path of another rule, or for one that leads upwards
     */
    public static @Nullable String forwarded(String raw, Found found, Function<String, @Nullable Found> rules) {
        if (isSimple(raw)) {
            return raw;
        }
        String path = withoutDots(raw);
        String split = SEPARATOR.matcher(path).replaceAll("/");
        String cut = DROPPED.matcher(path).replaceAll("");
        for (String reading : List.of(split, cut, DROPPED.matcher(split).replaceAll(""))) {
            Found other = reading.equals(path) ? found : rules.apply(plain(reading));
            // A regular expression may take %2F for a part of a name, and match nothing with a slash there.
            boolean same = other == null ? reading.equals(split) : other.isLike(found);
            if (!same || PARENT.matcher(reading).find()) {
                return null;
            }
        }
        return !path.contains("//") || (rules.apply(decode(path)) instanceof Found other && other.isLike(found))
                ? path
                : merged(path);
    }

    private static boolean isSimple(String raw) {
        for (int i = 0; i < raw.length(); i++) {
            char next = raw.charAt(i);
            if (next > '~' || next == '%' || next == ';' || next == '#' || next == '\\') {
                return false;
            }
        }
        return !raw.contains("/.") && !raw.contains("//");
    }

    private static String merged(String path) {
        return SLASHES.matcher(path).replaceAll("/");
    }

    private static String decode(String raw) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(raw.length());
        byte[] bytes = raw.getBytes(StandardCharsets.ISO_8859_1);
        for (int i = 0; i < bytes.length; i++) {
            int value = bytes[i] == '%' && i + 2 < bytes.length
                    ? HEX * Character.digit(bytes[i + 1], HEX) + Character.digit(bytes[i + 2], HEX)
                    : -1;
            boolean wellFormed =
                    value >= 0 && Character.digit(bytes[i + 1], HEX) >= 0 && Character.digit(bytes[i + 2], HEX) >= 0;
            if (wellFormed && value != '/') {
                out.write(value);
                i += 2;
            } else {
                out.write(bytes[i]);
            }
        }
        return out.toString(StandardCharsets.UTF_8);
    }

    private static String withoutDots(String path) {
        if (!DOTS.matcher(path).find()) {
            return path;
        }
        Deque<String> kept = new ArrayDeque<>();
        String[] parts = merged(path).substring(1).split("/", -1);
        for (int i = 0; i < parts.length; i++) {
            boolean last = i == parts.length - 1;
            String part = decode(parts[i]);
            if (part.equals("..")) {
                kept.pollLast();
            } else if (!part.equals(".")) {
                kept.addLast(parts[i]);
                continue;
            }
            if (last) {
                kept.addLast("");
            }
        }
        return '/' + String.join("/", kept);
    }
}
