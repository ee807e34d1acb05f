package dev.troupe.protocol.usage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The options of a JVM, of which a later one overrides an earlier one. They are found as HotSpot's launcher finds them, but files of
 * options are not read.
 */
public record JavaOptions(List<String> options) {
    /** The variable whose options override even the command line. */
    public static final String OVERRIDES = "_JAVA_OPTIONS";

    private static final Pattern SIZE = Pattern.compile(
            "(-Xm[xsn]|-XX:(?:(?:Max|Initial|Min|SoftMax)Heap|(?:Max)?New)Size=)(\\d{1,15})([kKmMgGtT]?)\\b");
    private static final String UNITS = "kmgt";
    private static final int BITS_PER_UNIT = 10;

    /** The launcher's options whose value is the next argument. */
    private static final Pattern TAKES_VALUE = Pattern.compile(
            "-(cp|classpath|p)|--(source|[a-z-]+-path|add-[a-z]+|limit-modules|patch-module|enable-native-access)");

    /** What follows these belongs to the application. */
    private static final Set<String> PROGRAM = Set.of("-jar", "-m", "--module");

    /** What an option says about the heap. */
    public enum Kind {
        MAXIMUM("-Xmx", "-XX:MaxHeapSize="),
        INITIAL("-Xms", "-XX:InitialHeapSize="),
        MINIMUM("-XX:MinHeapSize="),
        SOFT_MAXIMUM("-XX:SoftMaxHeapSize="),
        YOUNG("-Xmn", "-XX:NewSize=", "-XX:MaxNewSize=");

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
        private final List<String> names;

        Kind(String... names) {
            this.names = List.of(names);
        }

        /** Whether HotSpot refuses to start if this option's size exceeds the maximum heap. */
        public boolean isFloor() {
            return this == INITIAL || this == MINIMUM || this == SOFT_MAXIMUM;
        }

        /** Returns the option of this kind with this size, under its most common name. */
        public String option(long bytes) {
            return names.getFirst() + mebibytes(bytes);
        }
    }

    /** An option with a size, and its range in a text. Its name is all that comes before the number. */
    public record Size(String name, long bytes, int start, int end) {
        public Kind kind() {
            return Stream.of(Kind.values())
                    .filter(kind -> kind.names.contains(name))
                    .findFirst()
                    .orElseThrow();
        }

        /** The option with another size. */
        public String with(long newBytes) {
            return name + mebibytes(newBytes);
        }
    }

    /** @param arguments the arguments after {@code java} */
    public static JavaOptions of(List<String> arguments, Map<String, String> environment) {
        List<String> options = new ArrayList<>(words(environment.getOrDefault("JAVA_TOOL_OPTIONS", "")));
        options.addAll(words(environment.getOrDefault("JDK_JAVA_OPTIONS", "")));
        options.addAll(arguments.subList(0, countBeforeProgram(arguments)));
        options.addAll(words(environment.getOrDefault(OVERRIDES, "")));
        return new JavaOptions(options);
    }

    /**
     * The options that the spec of a container shows. Its command may be a line for a shell. Arguments without {@code java} before them may
     * be the application's, and do not count.
     */
    public static JavaOptions inSpec(JsonNode container) {
        List<String> words = Stream.of("command", "args")
                .flatMap(field -> container.path(field).valueStream())
                .flatMap(argument -> words(argument.asText()).stream())
                .dropWhile(word -> !isJava(word))
                .skip(1)
                .toList();
        if (words.stream().anyMatch(JavaOptions::isJava)) {
            return new JavaOptions(List.of()); // it runs several JVMs
        }
        Map<String, String> environment = new HashMap<>();
        container.path("env").forEach(each -> environment.put(Json.text(each, "name"), Json.text(each, "value")));
        return of(words, environment);
    }

    /** Whether a word names the launcher. */
    public static boolean isJava(String word) {
        return word.equals("java") || word.endsWith("/java");
    }

    /** The bytes of {@code -Xmx}; 0 if it is not set. */
    public long heapBytes() {
        return options.reversed().stream()
                .map(SIZE::matcher)
                .filter(Matcher::matches)
                .map(JavaOptions::size)
                .filter(size -> size.kind() == Kind.MAXIMUM)
                .findFirst()
                .map(Size::bytes)
                .orElse(0L);
    }

    /** As {@link Measure#HEAP_FLOOR_BYTES}. */
    public long floorBytes() {
        long sum = sizesIn(String.join(" ", options)).stream()
                .filter(size -> size.kind().isFloor())
                .mapToLong(Size::bytes)
                .sum();
        return namesFile() ? 0 : Math.max(1, sum);
    }

    private boolean namesFile() {
        return options.stream()
                .anyMatch(option ->
                        Stream.of("@", "-XX:VMOptionsFile=", "-XX:Flags=").anyMatch(option::startsWith));
    }

    /** Whether the JVM chooses its heap without regard to its container's limit. */
    public boolean ignoresLimit() {
        return heapBytes() == 0
                && options.stream()
                        .anyMatch(option ->
                                option.equals("-XX:-UseContainerSupport") || option.startsWith("-XX:MaxRAM="));
    }

    /** Whether an option forbids tools to attach, or a file of options could do so. */
    public boolean mayForbidAttach() {
        return options.contains("-XX:+DisableAttachMechanism") || namesFile();
    }

    /** The options in a text that size a heap or a part of it. */
    public static List<Size> sizesIn(String text) {
        return SIZE.matcher(text).results().map(JavaOptions::size).toList();
    }

    private static String mebibytes(long bytes) {
        return Math.ceilDiv(bytes, 1 << 20) + "m";
    }

    private static List<String> words(String text) {
        return text.isBlank() ? List.of() : List.of(text.strip().split("\\s+"));
    }

    /** How many of the arguments after {@code java} are options of the JVM, or their values. The others belong to the program. */
    public static int countBeforeProgram(List<String> arguments) {
        int count = 0;
        while (count < arguments.size()) {
            String argument = arguments.get(count);
            if (PROGRAM.contains(argument)
                    || argument.startsWith("--module=")
                    || !(argument.startsWith("-") || argument.startsWith("@"))) {
                break;
            }
            count += TAKES_VALUE.matcher(argument).matches() ? 2 : 1;
        }
        return Math.min(count, arguments.size());
    }

    private static Size size(MatchResult option) {
        return new Size(option.group(1), bytes(option), option.start(), option.end());
    }

    /** Parses an option's size into bytes; 0 if it overflows a {@code long}. */
    private static long bytes(MatchResult option) {
        long number = Long.parseLong(option.group(2));
        String unit = option.group(3).toLowerCase(Locale.ROOT);
        int shift = unit.isEmpty() ? 0 : (UNITS.indexOf(unit) + 1) * BITS_PER_UNIT;
        return Long.numberOfLeadingZeros(number) > shift ? number << shift : 0;
    }
}
