package dev.troupe.multijvm.extremes;

import static dev.troupe.multijvm.extremes.Bodies.NODES;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Base64;
import java.util.List;
import java.util.Random;

/**
 * Texts and numbers at the limits of their types. None of them is a wildcard or the name of something that exists, and all addresses are
 * reserved for documentation and tests.
 */
final class ExtremeScalars {
    private static final List<Integer> LENGTHS =
            List.of(15, 63, 63, 128, 253, 253, 256, 1024, 4096, 15_000, 33_000, 60_000);
    private static final List<Integer> RARE_LENGTHS = List.of(140_000, 250_000, 1_000_000);
    private static final List<String> ODD_CHARACTERS = List.of(
            "\0",
            "\ud83d",
            "\ude80",
            "\u2028",
            "\ud83d\ude80",
            "\uffff",
            "\ufeff",
            "\u202e",
            "\u0085",
            "\u007f",
            "\u001b",
            "\n",
            "\r\n",
            "\t",
            " ",
            "\"",
            "'",
            "\\",
            "\\u0000",
            "%",
            "%s",
            "$(A)",
            "${",
            "{",
            "[",
            "(",
            ",",
            ":",
            "=",
            "~",
            "#",
            "\u0130",
            "\u00df",
            "\u0663");
    private static final List<String> INT32 =
            words("2147483647 2147483647 2147483646 1073741824 65535 65536 86400 1000000 100 1 0 0 -1 -2147483648");
    private static final List<String> INT64 =
            words("9223372036854775807 9223372036854775807 9223372036854775 9223372037"
                    + " 9007199254740993 4294967296 253402300800 -9223372036854775808");
    private static final List<String> NUMBERS = words("1e400 -1e400 1e-400 1e308 5e-324 -0 -0.0 1.0 1E+2 1e999999999"
            + " 1e-999999999 1e2147483648 0e999999999 9223372036854775808 18446744073709551616 0.1");
    private static final List<String> QUANTITIES = words("0 1n 1m 999999999n 7Ei 8Ei 1000E 9223372036854775807"
            + " 9223372036854775807m 9223372036854775808 99999999999999999999Ei 1e18 1e300 1000e300 1e400 1e-400 1e999999999"
            + " 1e-999999999 1e2147483647 -1 -8Ei");
    private static final List<String> TIMES = words("0001-01-01T00:00:01 0000-01-01T00:00:00 1969-12-31T23:59:59"
            + " 1970-01-01T00:00:00 2262-04-12T00:00:00 9999-12-31T23:59:59");
    private static final List<String> FORMATTED = words("0s 1ns 2562047h 9999d 106751d 99999999999999999999h 0% 100%"
            + " 2147483647% 99999999999% 0-2147483646 true false null every=1h,keep=2147483647 9999999999g"
            + " 192.0.2.255 192.0.2.0/24 192.0.2.1/32 2001:db8::1 2001:db8::/32 ::ffff:192.0.2.1 192.0.2.01"
            + " https://a.invalid:65535/ a.invalid/b /(a{1,999}){1,999} Pacific/Kiritimati");
    private static final List<String> SCHEDULES =
            List.of("0 0 30 2 *", "0 0 29 2 1", "*/2147483647 * * * *", "@every 2562047h", "@yearly");

    private final Random random;

    ExtremeScalars(Random random) {
        this.random = random;
    }

    private static List<String> words(String text) {
        return List.of(text.split(" "));
    }

    <T> T pick(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }

    boolean oneIn(int chances) {
        return random.nextInt(chances) == 0;
    }

    private int length() {
        return pick(oneIn(12) ? RARE_LENGTHS : LENGTHS);
    }

    /** @param valid a value that the field accepts, whose form the result often keeps */
    String text(String valid) {
        return switch (random.nextInt(12)) {
            case 0, 1, 2 -> valid + "a".repeat(Math.max(1, length() - valid.length()));
            case 3 -> "a".repeat(Math.max(1, length() - valid.length())) + valid;
            case 4, 5, 6 -> valid + pick(ODD_CHARACTERS) + (oneIn(2) ? "a" : "");
            case 7 -> valid + pick(ODD_CHARACTERS).repeat(length() / 4);
            case 8 ->
                (valid + pick(List.of(".", ",", "/", "-", " || "))).repeat(length() / (valid.length() + 4)) + valid;
            case 9 -> {
                int depth = length() / 8;
                yield "(".repeat(depth) + valid + ")".repeat(depth);
            }
            case 10 -> oneIn(3) ? "" : pick(oneIn(2) ? INT64 : QUANTITIES);
            default -> pick(FORMATTED);
        };
    }

    /** A value for an annotation that Troupe parses. */
    String setting() {
        return oneIn(4) ? text("1") : pick(pick(List.of(FORMATTED, FORMATTED, INT32, INT64)));
    }

    /** The key of a map: often the longest that labels may have. */
    String key() {
        String longestPrefix = ("a".repeat(60) + '.').repeat(4) + "a.invalid";
        return switch (random.nextInt(4)) {
            case 0 -> longestPrefix + '/' + "k".repeat(63);
            case 1 -> pick(List.of("k".repeat(63), "k".repeat(253), "0", "a.b", "y", "null", "f:a", "$ref", "."));
            default -> text("k");
        };
    }

    JsonNode of(Field field, JsonNode valid) {
        return switch (field.type()) {
            case BOOLEAN -> NODES.booleanNode(!valid.asBoolean());
            case INTEGER -> Bodies.raw(pick(field.format().equals("int32") || oneIn(3) ? INT32 : INT64));
            case NUMBER -> number();
            case QUANTITY -> NODES.textNode(oneIn(10) ? "9".repeat(pick(List.of(510, 1000))) + ".5" : pick(QUANTITIES));
            case INT_OR_STRING -> oneIn(2) ? Bodies.raw(pick(INT32)) : NODES.textNode(pick(INT32) + '%');
            case TIME -> NODES.textNode(pick(TIMES) + ".999999" + pick(List.of("Z", "Z", "+18:00", "-18:00")));
            case BYTES -> {
                byte[] bytes = new byte[length() * 3 / 4];
                random.nextBytes(bytes);
                yield NODES.textNode(Base64.getEncoder().encodeToString(bytes));
            }
            default -> NODES.textNode(textOf(field, valid.asText()));
        };
    }

    private String textOf(Field field, String valid) {
        if (field.name().equals("schedule") && oneIn(2)) {
            return pick(SCHEDULES);
        }
        List<String> constants = field.constants();
        return constants.isEmpty() || oneIn(4) ? text(valid) : pick(constants);
    }

    JsonNode number() {
        if (oneIn(4)) {
            String digits = "7".repeat(pick(List.of(20, 308, 310, 999, 1000, 1006)));
            return Bodies.raw(oneIn(2) ? digits : "0." + digits);
        }
        return Bodies.raw(pick(oneIn(4) ? INT64 : NUMBERS));
    }
}
