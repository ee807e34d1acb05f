package dev.troupe.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import picocli.CommandLine;

/** Runs commands as a terminal would, and captures their output. */
public final class Terminal {
    private Terminal() {}

    /** The result of a command. */
    public record Outcome(int exitCode, String output, String errors) {
        /** The words after {@code troupe} of the line that begins with this text. */
        List<String> commandThatBeginsWith(String beginning) {
            String line = output.lines()
                    .map(String::strip)
                    .filter(text -> text.startsWith("troupe " + beginning))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("no troupe " + beginning + " in:\n" + output + errors));
            return List.of(line.substring("troupe ".length()).split(" ", -1));
        }
    }

    public static Outcome run(List<String> arguments) {
        return run(arguments.toArray(String[]::new));
    }

    /** Tests of other classes run in this JVM at the same time, and what they print is not the command's. */
    private static PrintStream capturing(OutputStream own, OutputStream others) {
        Thread command = Thread.currentThread();
        OutputStream byThread = new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                (Thread.currentThread() == command ? own : others).write(bytes, offset, length);
            }
        };
        return new PrintStream(byThread, true, StandardCharsets.UTF_8);
    }

    static synchronized Outcome run(String... arguments) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        PrintStream realOutput = System.out;
        PrintStream realErrors = System.err;
        System.setOut(capturing(output, realOutput));
        System.setErr(capturing(errors, realErrors));
        try {
            CommandLine commandLine = Main.commandLine()
                    .setOut(new PrintWriter(System.out, true, StandardCharsets.UTF_8))
                    .setErr(new PrintWriter(System.err, true, StandardCharsets.UTF_8));
            int exitCode = commandLine.execute(arguments);
            return new Outcome(
                    exitCode, output.toString(StandardCharsets.UTF_8), errors.toString(StandardCharsets.UTF_8));
        } finally {
            System.setOut(realOutput);
            System.setErr(realErrors);
        }
    }
}
