package dev.troupe.routes.ingress;

import dev.troupe.api.Failures;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.network.IngressClasses;
import dev.troupe.routes.HeaderNames;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The annotations of ingress-nginx on one Ingress, by their names without the prefix. Remembers which ones were understood. */
final class NginxValues {
    private static final Pattern NUMBER = Pattern.compile("([0-9]{1,12}) ?([a-zA-Z]?)");
    private static final int MAX_RANGES = 2_000;
    private static final long KIB = 1024;

    private final Map<String, String> values = new TreeMap<>();
    private final Set<String> understood = new TreeSet<>();
    private final Map<String, String> invalid = new TreeMap<>();

    NginxValues(ObjectMetaView metadata) {
        metadata.annotations().forEach((key, value) -> {
            if (key.startsWith(IngressClasses.NGINX)) {
                values.put(key.substring(IngressClasses.NGINX.length()), value.strip());
            }
        });
    }

    Set<String> understood() {
        return understood;
    }

    /** The causes, by name. */
    Map<String, String> invalid() {
        return invalid;
    }

    /** Its text, without counting it as understood; empty if it is absent. */
    String peek(String name) {
        return values.getOrDefault(name, "");
    }

    /**
     * @param parser throws IllegalArgumentException with the cause
     * @return null if it is absent, empty or invalid
     */
    <T> @Nullable T get(String name, Function<String, T> parser) {
        String text = values.get(name);
        if (text == null) {
            return null;
        }
        try {
            T value = text.isEmpty() ? null : parser.apply(text);
            understood.add(name);
            return value;
        } catch (IllegalArgumentException e) {
            invalid.put(name, Failures.text(e));
            return null;
        }
    }

    <T> T get(String name, Function<String, T> parser, T otherwise) {
        return Objects.requireNonNullElse(get(name, parser), otherwise);
    }

    boolean flag(String name, boolean otherwise) {
        return get(
                name,
                text -> switch (text.toLowerCase(Locale.ROOT)) {
                    case "true", "t", "1" -> true;
                    case "false", "f", "0" -> false;
                    default -> throw new IllegalArgumentException("it is neither true nor false");
                },
                otherwise);
    }

    int number(String name, int min, int max, int otherwise) {
        return get(
                name,
                text -> {
                    long number = scaled(text, Map.of("", 1L), "a number");
                    require(number >= min && number <= max, "it is not between " + min + " and " + max);
                    return (int) number;
                },
                otherwise);
    }

    /** The text, if it has this form. */
    String text(String name, String form, String description, String otherwise) {
        return get(
                name,
                text -> {
                    require(text.matches(form), "it is not " + description);
                    return text;
                },
                otherwise);
    }

    /** One of these words, in lower case. */
    String word(String name, String otherwise, String... words) {
        return text(name, "(?i)" + String.join("|", words), String.join(" or ", words), otherwise)
                .toLowerCase(Locale.ROOT);
    }

    /** Names of headers or methods. */
    List<String> tokens(String name, String otherwise) {
        return get(
                name,
                text -> {
                    List<String> all = items(text);
                    all.forEach(HeaderNames::requireToken);
                    return all;
                },
                items(otherwise));
    }

    /** The first of these annotations that has a value. A single address is a range too. */
    List<IpNetwork> ranges(String... names) {
        List<IpNetwork> first = List.of();
        for (String name : names) {
            List<IpNetwork> ranges = get(name, NginxValues::parseRanges, List.of());
            first = first.isEmpty() ? ranges : first;
        }
        return first;
    }

    private static List<IpNetwork> parseRanges(String text) {
        List<String> items = items(text);
        require(!items.isEmpty() && items.size() <= MAX_RANGES, "it must have 1 to " + MAX_RANGES + " ranges");
        return items.stream()
                .map(item -> IpNetwork.around(item)
                        .or(() -> IpAddress.read(item).map(address -> new IpNetwork(address, address.bits())))
                        .orElseThrow(() -> new IllegalArgumentException(item + " is no address or range")))
                .toList();
    }

    static List<String> items(String text) {
        return Stream.of(text.split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    static long bytes(String text) {
        return scaled(text, Map.of("", 1L, "k", KIB, "m", KIB * KIB, "g", KIB * KIB * KIB), "a size such as 8m");
    }

    static Duration seconds(String text) {
        long seconds = scaled(text, Map.of("", 1L, "s", 1L, "m", 60L, "h", 3600L), "a number of seconds");
        require(seconds > 0 && seconds <= Integer.MAX_VALUE, "it is not between a second and 68 years");
        return Duration.ofSeconds(seconds);
    }

    private static long scaled(String text, Map<String, Long> units, String description) {
        Matcher parts = NUMBER.matcher(text);
        Long unit = parts.matches() ? units.get(parts.group(2).toLowerCase(Locale.ROOT)) : null;
        if (unit == null || Long.parseLong(parts.group(1)) > Long.MAX_VALUE / unit) {
            throw new IllegalArgumentException("it is not " + description);
        }
        return Long.parseLong(parts.group(1)) * unit;
    }

    static void require(boolean good, String cause) {
        if (!good) {
            throw new IllegalArgumentException(cause);
        }
    }
}
