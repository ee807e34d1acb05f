package dev.troupe.apicommands.advice;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.usage.JavaOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the words of a container's template that are options of a JVM, and which JVM gets them. Arguments of a program, and parts of
 * another option's value, are none, even if they look alike.
 *
 * <p>Options form groups: those of one variable, which has the group's name, and those that stand after one {@code java}.
 */
final class JvmLaunches {
    /** Every JVM of the container reads these variables. */
    private static final Set<String> READ_BY_ALL =
            Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", JavaOptions.OVERRIDES);

    private static final String COMMAND_LINE = "java ";
    private static final Pattern ASSIGNMENT = Pattern.compile("(\\w+)=");
    private static final Pattern SHELL_OPTION = Pattern.compile("-[a-z]*c[a-z]*");

    private final Map<ShellWord, String> groups = new HashMap<>();

    /** For each {@code java} in the template, the groups that it gets. None if the image starts the JVM. */
    private final List<Set<String>> launches = new ArrayList<>();

    /** The variables with more than options, such as a main class. */
    private final Set<String> withProgram = new HashSet<>();

    JvmLaunches(JsonNode container) {
        for (int i = 0; i < container.path("env").size(); i++) {
            JsonNode variable = container.path("env").path(i);
            addVariable(Json.text(variable, "name"), new ShellWord("env", i, 0, Json.text(variable, "value")));
        }
        List<ShellWord> arguments = items(container, "args");
        List<ShellWord> all = new ArrayList<>(items(container, "command"));
        all.addAll(arguments);
        addCommands(all);
        if (launches.isEmpty() && !container.has("command")) {
            // The image's entry point may be java. A long option shows that the rest is for a program.
            addOptions(
                    arguments.stream()
                            .takeWhile(word -> !word.text().startsWith("--"))
                            .toList(),
                    COMMAND_LINE);
        }
    }

    private static List<ShellWord> items(JsonNode container, String field) {
        List<ShellWord> items = new ArrayList<>();
        container.path(field).forEach(item -> items.add(new ShellWord(field, items.size(), 0, item.asText())));
        return items;
    }

    /** Only the first item, or the one after a shell's {@code -c}, can be a script. */
    private void addCommands(List<ShellWord> items) {
        for (int i = 0; i < items.size() && !isJava(items.get(i)); i++) {
            boolean mayBeScript =
                    i == 0 || SHELL_OPTION.matcher(items.get(i - 1).text()).matches();
            List<ShellWord> words = items.get(i).split();
            if (mayBeScript && words.size() > 1 && !items.get(i).text().startsWith("-")) {
                addScript(words);
                return;
            }
        }
        addCommand(items);
    }

    private void addScript(List<ShellWord> words) {
        List<ShellWord> command = new ArrayList<>();
        for (ShellWord word : words) {
            if (word.endsCommand()) {
                addCommand(command);
                command.clear();
            } else {
                command.add(word);
            }
        }
        addCommand(command);
    }

    private void addCommand(List<ShellWord> words) {
        for (int i = 0; i < words.size(); i++) {
            ShellWord word = words.get(i);
            Matcher assignment = ASSIGNMENT.matcher(word.text());
            if (assignment.lookingAt()) {
                addVariable(assignment.group(1), word.from(assignment.end()).unquoted());
            } else if (isJava(word)) {
                addLaunch(words.subList(i + 1, words.size()));
                return;
            }
        }
    }

    private static boolean isJava(ShellWord word) {
        return word.split().size() == 1 && JavaOptions.isJava(word.unquoted().text());
    }

    private void addLaunch(List<ShellWord> arguments) {
        String group = COMMAND_LINE + launches.size();
        Set<String> read = new HashSet<>(READ_BY_ALL);
        read.add(group);
        addOptions(arguments, group).forEach(option -> option.variable().ifPresent(read::add));
        launches.add(read);
    }

    private void addVariable(String name, ShellWord value) {
        List<ShellWord> words =
                value.split().stream().filter(word -> !word.endsCommand()).toList();
        if (addOptions(words, name).size() < words.size()) {
            withProgram.add(name);
        }
    }

    /** Adds the words that come before the program to a group, and returns them. */
    private List<ShellWord> addOptions(List<ShellWord> words, String group) {
        // For the launcher's rules, a variable is like a file of options.
        List<String> texts = words.stream()
                .map(word -> word.variable().isPresent() ? "@" : word.text().replaceAll("[\"']", ""))
                .toList();
        List<ShellWord> options = new ArrayList<>();
        for (ShellWord word : words.subList(0, JavaOptions.countBeforeProgram(texts))) {
            options.add(word);
            groups.put(word.unquoted(), group);
            if (word.variable().filter(withProgram::contains).isPresent()) {
                break;
            }
        }
        return options;
    }

    /** Empty if no JVM of the container gets this word as an option. */
    Optional<String> groupOf(ShellWord word) {
        return Optional.ofNullable(groups.get(word))
                .filter(group -> launches.isEmpty() || !launchesWith(group).isEmpty());
    }

    private List<Set<String>> launchesWith(String group) {
        return launches.stream().filter(read -> read.contains(group)).toList();
    }

    static boolean isCommandLine(String group) {
        return group.startsWith(COMMAND_LINE);
    }

    boolean areSeveral() {
        return launches.size() > 1;
    }

    /** @param hasOthers whether several JVMs were seen in the container */
    boolean reachesSeveral(String group, boolean hasOthers) {
        return launchesWith(group).size() > 1 || (hasOthers && READ_BY_ALL.contains(group));
    }

    /** The groups that a JVM surely gets if it gets this one. */
    Set<String> readWith(String group) {
        Set<String> read =
                launchesWith(group).stream().flatMap(Set::stream).collect(Collectors.toCollection(HashSet::new));
        read.add(group);
        read.addAll(READ_BY_ALL);
        return read;
    }
}
