package dev.troupe.protocol.usage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The options of a JVM, of which a later one overrides an earlier one. They are found as HotSpot's launcher finds them, but files of
 * options are not read.
 */
public record JavaOptions(List<String> options) {
    /** The variable whose options override even the command line. */
    public static final String OVERRIDES = "_JAVA_OPTIONS";

    private static final String SIZE = "(\\d{1,15})([kKmMgGtT]?)\\b";
    private static final Pattern MAX_HEAP = Pattern.compile("(?:-Xmx|-XX:MaxHeapSize=)" + SIZE);
    private static final Pattern INITIAL_HEAP = Pattern.compile("(?:-Xms|-XX:InitialHeapSize=)" + SIZE);
    private static final String UNITS = "kmgt";
    private static final int BITS_PER_UNIT = 10;

    /** The launcher's options whose value is the next argument. */
    private static final Pattern TAKES_VALUE = Pattern.compile(
            "-(cp|classpath|p)|--(source|[a-z-]+-path|add-[a-z]+|limit-modules|patch-module|enable-native-access)");

    /** What follows these belongs to the application. */
    private static final Set<String> PROGRAM = Set.of("-jar", "-m", "--module");

    /** @param arguments the arguments after {@code java} */
    public static JavaOptions of(List<String> arguments, Map<String, String> environment) {
        List<String> options = new ArrayList<>(words(environment.getOrDefault("JAVA_TOOL_OPTIONS", "")));
        options.addAll(words(environment.getOrDefault("JDK_JAVA_OPTIONS", "")));
        options.addAll(optionsOfJvm(arguments));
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

    private static boolean isJava(String word) {
        return word.equals("java") || word.endsWith("/java");
    }

    /** The bytes of {@code -Xmx}; 0 if it is not set. */
    public long heapBytes() {
        return options.reversed().stream()
                .map(MAX_HEAP::matcher)
                .filter(Matcher::matches)
                .findFirst()
                .map(JavaOptions::size)
                .orElse(0L);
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
        return options.stream()
                .anyMatch(option -> option.equals("-XX:+DisableAttachMechanism")
                        || Stream.of("@", "-XX:VMOptionsFile=", "-XX:Flags=").anyMatch(option::startsWith));
    }

    /** The text with another size for {@code -Xmx}. A larger {@code -Xms} is lowered too, because the JVM would not start with it. */
    public static String withHeap(String text, long mebibytes) {
        String changed = MAX_HEAP.matcher(text).replaceAll("-Xmx" + mebibytes + 'm');
        return INITIAL_HEAP
                .matcher(changed)
                .replaceAll(option -> size(option) > mebibytes << 20 ? "-Xms" + mebibytes + 'm' : option.group());
    }

    /** The bytes of each {@code -Xmx} in a text. */
    public static LongStream heapsIn(String text) {
        return MAX_HEAP.matcher(text).results().mapToLong(JavaOptions::size);
    }

    private static List<String> words(String text) {
        return text.isBlank() ? List.of() : List.of(text.strip().split("\\s+"));
    }

    private static List<String> optionsOfJvm(List<String> arguments) {
        List<String> options = new ArrayList<>();
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String argument = rest.next();
            if (PROGRAM.contains(argument) || !(argument.startsWith("-") || argument.startsWith("@"))) {
                break;
            }
            options.add(argument);
            if (TAKES_VALUE.matcher(argument).matches() && rest.hasNext()) {
                rest.next();
            }
        }
        return options;
    }

    /** 0 for a size that no machine has. */
    private static long size(MatchResult option) {
        long number = Long.parseLong(option.group(1));
        String unit = option.group(2).toLowerCase(Locale.ROOT);
        int shift = unit.isEmpty() ? 0 : (UNITS.indexOf(unit) + 1) * BITS_PER_UNIT;
        return Long.numberOfLeadingZeros(number) > shift ? number << shift : 0;
    }
}
