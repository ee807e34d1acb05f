package dev.troupe.multijvm.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.host.process.Subprocess;
import dev.troupe.multijvm.Runbook;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A command in a {@code console} block of a page of the manual, with the output that the page shows for it.
 *
 * @param line what follows {@code $}, with its here-document
 * @param shown the lines up to the next command. {@code …} stands for any text, and alone on a line for any lines
 */
public record PageCommand(String line, String shown) {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```console\n(.*?)^```$");
    private static final String PROMPT = "$ ";
    private static final String OMITTED = "…";
    private static final Duration REPEAT_AFTER = Duration.ofMillis(500);

    private static final Pattern READS =
            Pattern.compile("(kubectl (get|exec|logs|events|auth)|curl|\\./troupe (history|diff|why)) ");

    /** What differs from run to run. */
    private static final Pattern VARYING = Pattern.compile(String.join(
            "|",
            "(?<!\\S)\\d+(?= \\d{4}-)", // a revision before a time
            "(?<=revision )\\d+",
            "\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z",
            "(?<!\\S)\\d\\d:\\d\\d:\\d\\d(?!\\S)", // a time of day
            "(?<![^ \n(])(\\d+m)?\\d+[sm](?![^ \n)])", // an age
            "(?<=\\w)-[b-z2-9]{6,10}-[b-z2-9]{5}\\b")); // the end of the name of a Deployment's pod

    /**
     * Runs the commands of a page, and compares their output and exit codes with it.
     *
     * @param shell has errors in its output
     * @param timeout for which a command that only reads is repeated
     */
    public static void follow(String page, Runbook.Shell shell, Duration timeout)
            throws IOException, InterruptedException {
        List<PageCommand> commands = allOf(page);
        assertThat(commands).isNotEmpty();
        for (PageCommand command : commands) {
            if (command.onlyReads()) {
                await().atMost(timeout)
                        .pollDelay(Duration.ZERO)
                        .pollInterval(REPEAT_AFTER)
                        .untilAsserted(() -> command.check(shell));
            } else {
                command.check(shell);
            }
        }
    }

    private void check(Runbook.Shell shell) throws IOException, InterruptedException {
        Subprocess.Result result = shell.run(line);
        assertThat(shows(result.output()) && fails() != result.ok())
                .withFailMessage(
                        "$ %s%nended with %d and printed:%n%s%nThe page shows:%n%s",
                        line, result.exitCode(), result.output(), shown)
                .isTrue();
    }

    /** The commands of a page, in its order. */
    static List<PageCommand> allOf(String page) {
        List<PageCommand> commands = new ArrayList<>();
        BLOCK.matcher(page).results().forEach(block -> {
            Deque<String> lines = new ArrayDeque<>(block.group(1).lines().toList());
            while (!lines.isEmpty()) {
                commands.add(take(lines));
            }
        });
        return commands;
    }

    private static PageCommand take(Deque<String> lines) {
        String first = lines.remove();
        if (!first.startsWith(PROMPT)) {
            throw new IllegalArgumentException("output without a command: " + first);
        }
        List<String> typed = new ArrayList<>(List.of(first.substring(PROMPT.length())));
        while (first.endsWith("<<EOF") && !typed.getLast().equals("EOF")) {
            typed.add(lines.remove());
        }
        StringBuilder shown = new StringBuilder();
        while (!lines.isEmpty() && !lines.element().startsWith(PROMPT)) {
            shown.append(lines.remove()).append('\n');
        }
        return new PageCommand(String.join("\n", typed), shown.toString());
    }

    /** Whether it changes nothing, so that it can be repeated until the cluster has caught up. */
    boolean onlyReads() {
        return READS.matcher(line).lookingAt();
    }

    /** Whether the page says that its exit code is not 0. */
    boolean fails() {
        return line.endsWith("# fails");
    }

    /** Whether the page shows this output, apart from the width of columns, times, revisions and generated names. */
    boolean shows(String output) {
        String pattern = normalized(shown).lines().map(PageCommand::pattern).collect(Collectors.joining());
        return normalized(output).matches(pattern);
    }

    private static String pattern(String shownLine) {
        return shownLine.equals(OMITTED)
                ? "(?:.*\n)*"
                : Arrays.stream(shownLine.split(OMITTED, -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining(".*", "", "\n"));
    }

    private static String normalized(String text) {
        String narrow = text.lines()
                .map(row -> row.strip().replaceAll("\\s+", " ") + '\n')
                .collect(Collectors.joining());
        return VARYING.matcher(narrow).replaceAll("#");
    }
}
