package dev.troupe.expression.format;

import dev.troupe.api.IpAddress;
import dev.troupe.api.validation.common.NameRule;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The values of {@code format} for texts that Kubernetes checks. It ignores others. */
public final class TextFormats {
    /** Whether a text has a format. */
    public interface Format {
        boolean accepts(String text);
    }

    private static final Pattern DATE = Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}");
    private static final Pattern TIME = Pattern.compile(
            "(?:[01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](?:.[0-9]+)?(?:z|[+-][0-9]{2}:[0-9]{2})", Pattern.DOTALL);
    private static final Pattern V4_SLOPPY = Pattern.compile("[0-9]{1,9}(?:\\.[0-9]{1,9}){3}");
    private static final Pattern URI = Pattern.compile(
            "(?:[A-Za-z][A-Za-z0-9+.-]*:(?!//)|(?:[A-Za-z][A-Za-z0-9+.-]*:)?//[^/?#\\s<>\"]*|(?=/))(?:[^%]|%[0-9A-Fa-f]{2})*+",
            Pattern.DOTALL);
    private static final int MAX_BYTE = 255;

    private static final Map<String, Format> BY_NAME = Map.ofEntries(
            Map.entry("bsonobjectid", regex("[0-9a-fA-F]{24}")),
            Map.entry("uri", TextFormats::isUri),
            Map.entry("email", HostFormats::isEmail),
            Map.entry("hostname", HostFormats::isHostname),
            Map.entry("ipv4", text -> text.contains(".") && isAddress(text)),
            Map.entry("ipv6", text -> text.contains(":") && isAddress(text)),
            Map.entry("cidr", TextFormats::isNetwork),
            Map.entry(
                    "mac",
                    regex(
                            "(?:[0-9a-fA-F]{2}([:-]))(?:[0-9a-fA-F]{2}\\1){4}[0-9a-fA-F]{2}"
                                    + "(?:(?:\\1[0-9a-fA-F]{2}){2}|(?:\\1[0-9a-fA-F]{2}){14})?"
                                    + "|(?:[0-9a-fA-F]{4}\\.){2}[0-9a-fA-F]{4}(?:\\.[0-9a-fA-F]{4}|(?:\\.[0-9a-fA-F]{4}){7})?")),
            Map.entry("uuid", uuid("[0-9a-f]{4}", "[0-9a-f]{4}")),
            Map.entry("uuid3", uuid("3[0-9a-f]{3}", "[0-9a-f]{4}")),
            Map.entry("uuid4", uuid("4[0-9a-f]{3}", "[89ab][0-9a-f]{3}")),
            Map.entry("uuid5", uuid("5[0-9a-f]{3}", "[89ab][0-9a-f]{3}")),
            Map.entry("isbn", text -> NumberFormats.isIsbn10(text) || NumberFormats.isIsbn13(text)),
            Map.entry("isbn10", NumberFormats::isIsbn10),
            Map.entry("isbn13", NumberFormats::isIsbn13),
            Map.entry("creditcard", NumberFormats::isCreditCard),
            Map.entry("ssn", regex("[0-9]{3}[- ][0-9]{2}[- ][0-9]{4}")),
            Map.entry("hexcolor", regex("#?(?:[0-9a-fA-F]{3}|[0-9a-fA-F]{6})")),
            Map.entry("rgbcolor", NumberFormats::isRgbColor),
            Map.entry("byte", NumberFormats::isBase64),
            Map.entry("password", _ -> true),
            Map.entry("date", TextFormats::isDate),
            Map.entry("duration", DurationTexts::isValid),
            Map.entry("datetime", TextFormats::isDateTime),
            Map.entry("k8sshortname", text -> NameRule.DNS_LABEL.check(text).isEmpty()),
            Map.entry("k8slongname", text -> NameRule.DNS_SUBDOMAIN.check(text).isEmpty()));

    private TextFormats() {}

    /** The format of that name, null if texts of it are not checked. */
    public static @Nullable Format find(String name) {
        return BY_NAME.get(name.replace("-", ""));
    }

    private static Format regex(String regex) {
        Pattern pattern = Pattern.compile(regex);
        return text -> pattern.matcher(text).matches();
    }

    private static Format uuid(String third, String fourth) {
        return regex("(?i)[0-9a-f]{8}-?[0-9a-f]{4}-?" + third + "-?" + fourth + "-?[0-9a-f]{12}");
    }

    private static boolean isUri(String text) {
        return text.chars().noneMatch(Character::isISOControl)
                && URI.matcher(text).matches();
    }

    /** As Go before version 1.17: with leading zeros in IPv4. */
    private static boolean isAddress(String text) {
        int v4 = text.lastIndexOf(':') + 1;
        if (v4 > 0) {
            boolean mapped = text.regionMatches(true, 0, "::ffff:", 0, v4) && isAddress(text.substring(v4));
            return mapped || IpAddress.read(text).isPresent();
        }
        if (!V4_SLOPPY.matcher(text).matches()) {
            return false;
        }
        for (String part : text.split("\\.")) {
            if (Integer.parseInt(part) > MAX_BYTE) {
                return false;
            }
        }
        return true;
    }

    private static boolean isNetwork(String text) {
        int slash = text.indexOf('/');
        if (slash < 0 || !isAddress(text.substring(0, slash))) {
            return false;
        }
        String length = text.substring(slash + 1);
        int bits = text.contains(":") ? 128 : 32;
        return length.matches("[0-9]{1,3}") && Integer.parseInt(length) <= bits;
    }

    private static boolean isDate(String text) {
        if (!DATE.matcher(text).matches()) {
            return false;
        }
        try {
            LocalDate.parse(text);
            return true;
        } catch (DateTimeException e) {
            return false;
        }
    }

    private static boolean isDateTime(String text) {
        int separator = text.toLowerCase(Locale.ROOT).indexOf('t');
        return separator > 0
                && isDate(text.substring(0, separator))
                && TIME.matcher(text.substring(separator + 1).toLowerCase(Locale.ROOT))
                        .matches();
    }
}
