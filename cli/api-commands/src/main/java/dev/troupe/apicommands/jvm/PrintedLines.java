package dev.troupe.apicommands.jvm;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Prints bytes as lines of text, so that the standard output escapes what would control a terminal. */
public final class PrintedLines extends OutputStream {
    private static final int MAX_LINE_BYTES = 64 << 10;

    private final PrintStream target;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    public PrintedLines(PrintStream target) {
        this.target = target;
    }

    @Override
    public void write(int next) throws IOException {
        if (next != '\n') {
            line.write(next);
        }
        if (next == '\n' || line.size() == MAX_LINE_BYTES) {
            target.println(line.toString(StandardCharsets.UTF_8));
            line.reset();
            if (target.checkError()) {
                throw new IOException("cannot write to the standard output");
            }
        }
    }
}
