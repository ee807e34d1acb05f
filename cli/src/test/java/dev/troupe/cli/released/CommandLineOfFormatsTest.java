package dev.troupe.cli.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cli.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every command and option of the last release is still accepted. One that is broken on purpose gets an exception here and
 * an upgrade step in the CHANGELOG, but no alias.
 */
class CommandLineOfFormatsTest {
    private static final Pattern SECTION = Pattern.compile("\\$ troupe (.*?) ?--help\n((?:(?!\\$ troupe ).*\n)*)");

    /** An option at the start of its description, or among others in the first lines. */
    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--?[a-z][a-z-]*");

    private static final Pattern COMMAND = Pattern.compile("(?m)^  ([a-z]+) {2,}\\S");

    record Help(String command, String text) {
        @Override
        public String toString() {
            return "troupe " + command;
        }
    }

    static List<Help> helps() throws IOException {
        try (InputStream in = new StoredData(7).open("command-line.txt")) {
            return SECTION.matcher(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .results()
                    .map(section -> new Help(section.group(1), section.group(2)))
                    .toList();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("helps")
    void everyOptionAndCommandIsStillThere(Help then) {
        List<String> arguments = new ArrayList<>(Arrays.stream(then.command().split(" "))
                .filter(word -> !word.isEmpty())
                .toList());
        arguments.add("--help");
        Terminal.Outcome now = Terminal.run(arguments);
        assertThat(now.exitCode()).isZero();
        assertThat(words(OPTION, now.output())).containsAll(words(OPTION, then.text()));
        assertThat(words(COMMAND, now.output())).containsAll(words(COMMAND, then.text()));
    }

    private static TreeSet<String> words(Pattern pattern, String text) {
        TreeSet<String> words = new TreeSet<>();
        for (MatchResult found : pattern.matcher(text).results().toList()) {
            words.add(found.groupCount() == 0 ? found.group() : found.group(1));
        }
        return words;
    }
}
