package dev.troupe.containerjvm;

import dev.troupe.protocol.usage.DeathCause;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The output of {@code Thread.print}, which has the platform threads. A container can send anything, so lines and threads are limited.
 *
 * @param deadlock the JVM's report of one; empty without
 */
record ThreadDump(List<JavaThread> threads, List<String> deadlock) {
    private static final int MAX_LINE_BYTES = 512;
    private static final int MAX_THREADS = 4096;
    private static final int MAX_DEADLOCK_LINES = 200;
    private static final Pattern HEAD = Pattern.compile("\"(.*)\" #(\\d{1,18}) .*?cpu=(\\d{1,15})[.,]\\d*ms.*");

    static ThreadDump parse(InputStream output) throws IOException {
        InputStream in = new BufferedInputStream(output);
        List<JavaThread.Builder> threads = new ArrayList<>();
        JavaThread.Builder thread = null;
        String line = nextLine(in);
        for (; line != null && !line.startsWith(DeathCause.DEADLOCK_REPORT); line = nextLine(in)) {
            Matcher head = HEAD.matcher(line);
            if (threads.size() < MAX_THREADS && head.matches()) {
                thread = JavaThread.Builder.platform(
                        head.group(1), Long.parseLong(head.group(2)), Long.parseLong(head.group(3)));
                threads.add(thread);
            } else if (line.startsWith("\"")) {
                thread = null;
            } else if (thread != null) {
                thread.add(line.strip());
            }
        }
        return new ThreadDump(threads.stream().map(JavaThread.Builder::build).toList(), deadlock(line, in));
    }

    private static List<String> deadlock(@Nullable String first, InputStream in) throws IOException {
        List<String> report = new ArrayList<>();
        StackTop top = new StackTop();
        for (String line = first; line != null && report.size() < MAX_DEADLOCK_LINES; line = nextLine(in)) {
            String text = line.strip();
            if (line.startsWith("\t")) {
                top.shown(text).ifPresent(shown -> report.add("  " + shown));
            } else if (!text.isEmpty() && !text.startsWith("===")) {
                top = new StackTop();
                report.add(StackTop.shortened(line));
            }
        }
        return report;
    }

    /** The beginning of the next line; null at the end. */
    static @Nullable String nextLine(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        int next = in.read();
        if (next < 0) {
            return null;
        }
        for (; next >= 0 && next != '\n'; next = in.read()) {
            if (line.size() < MAX_LINE_BYTES) {
                line.write(next);
            }
        }
        return line.toString(StandardCharsets.UTF_8);
    }
}
