package dev.troupe.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.host.process.Subprocess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A block of commands in the manual. Tests run it as it stands there, so that a page cannot drift away from the program.
 *
 * @param commands lines for a shell
 */
public record Runbook(String commands) {
    private static final Path DOCS = Path.of(System.getProperty("troupe.home"), "docs");
    private static final Pattern BLOCK = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);

    /** Where commands run: in a local cluster's directory, or on a machine. */
    @FunctionalInterface
    public interface Shell {
        /** Stops at the first command that fails. */
        Subprocess.Result run(String script) throws IOException, InterruptedException;
    }

    /** The first block of a section. */
    public static Runbook of(String page, String heading) {
        return all(page, heading).getFirst();
    }

    /** The blocks of a section of the second level, in their order. */
    public static List<Runbook> all(String page, String heading) {
        try {
            List<Runbook> blocks = Stream.of(
                            Files.readString(DOCS.resolve(page)).split("\n## "))
                    .filter(section -> section.startsWith(heading + '\n'))
                    .flatMap(section -> BLOCK.matcher(section).results())
                    .map(block -> new Runbook(block.group(1)))
                    .toList();
            assertThat(blocks).as("the commands of '%s' in %s", heading, page).isNotEmpty();
            return blocks;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** With a value in the place of the page's example, which must be there. */
    public Runbook with(String example, String value) {
        assertThat(commands).contains(example);
        return new Runbook(commands.replace(example, value));
    }

    /** Each command by itself, for a test that looks at the cluster between them. */
    public List<Runbook> steps() {
        return commands.lines().map(Runbook::new).toList();
    }

    /** Runs the commands, which must succeed; returns their output. */
    public String follow(Shell shell) {
        Subprocess.Result result = attempt(shell);
        assertThat(result.exitCode()).as("%s%n%s", commands, result.said()).isZero();
        return result.output();
    }

    /** Runs the commands, which may fail. */
    public Subprocess.Result attempt(Shell shell) {
        try {
            return shell.run(commands);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
