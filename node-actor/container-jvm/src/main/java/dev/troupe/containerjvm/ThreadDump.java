package dev.troupe.containerjvm;

import dev.troupe.protocol.usage.DeathCause;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The output of {@code Thread.print}, with the top of each stack only. A container can send anything, so lines and threads are limited.
 *
 * @param deadlock the JVM's report of one; empty without
 */
record ThreadDump(List<JavaThread> threads, List<String> deadlock) {
    private static final int MAX_LINE_BYTES = 160;
    private static final int MAX_THREADS = 4096;
    private static final int MAX_DEADLOCK_LINES = 200;
    private static final int SHOWN_STACKS = 4;
    private static final Pattern HEAD = Pattern.compile("\"(.*)\" #(\\d{1,18}) .*?cpu=(\\d{1,15})[.,]\\d*ms.*");
    private static final String STATE = "java.lang.Thread.State: ";

    /** While these are idle, they must not take the place of a thread of the application that hangs. */
    private static final Set<String> IN_EVERY_JVM = Set.of("Reference Handler", "Finalizer", "Common-Cleaner");

    /** @param stack its state, and then its top frames */
    record JavaThread(String name, long id, long cpuMillis, List<String> stack) {}

    /** Threads whose stacks begin alike. */
    private record Alike(JavaThread first, int count, long cpuMillis) {
        Alike and(Alike other) {
            return new Alike(first, count + other.count, cpuMillis + other.cpuMillis);
        }
    }

    static ThreadDump parse(InputStream output) throws IOException {
        InputStream in = new BufferedInputStream(output);
        List<JavaThread> threads = new ArrayList<>();
        List<String> deadlock = new ArrayList<>();
        List<String> stack = new ArrayList<>();
        StackTop top = new StackTop();
        for (String line = nextLine(in); line != null; line = nextLine(in)) {
            Matcher head = HEAD.matcher(line);
            String text = line.strip();
            if (!deadlock.isEmpty() || line.startsWith(DeathCause.DEADLOCK_REPORT)) {
                if (deadlock.size() >= MAX_DEADLOCK_LINES) {
                    continue;
                }
                if (line.startsWith("\t")) {
                    top.shown(text).ifPresent(shown -> deadlock.add("  " + shown));
                } else if (!text.isEmpty() && !text.startsWith("===")) {
                    top = new StackTop();
                    deadlock.add(line);
                }
            } else if (line.startsWith("\"")) {
                stack = new ArrayList<>();
                top = new StackTop();
                if (head.matches() && threads.size() < MAX_THREADS) {
                    threads.add(new JavaThread(
                            head.group(1), Long.parseLong(head.group(2)), Long.parseLong(head.group(3)), stack));
                }
            } else if (text.startsWith(STATE) && stack.isEmpty()) {
                stack.add(text.replace(STATE, ""));
            } else if (text.startsWith("at ")) {
                top.shown(text).ifPresent(stack::add);
            }
        }
        return new ThreadDump(threads, deadlock);
    }

    /** The beginning of the next line; null at the end. */
    private static @Nullable String nextLine(InputStream in) throws IOException {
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

    /**
     * The deadlock, or else the stacks of the threads that have used most CPU. Among idle threads, the most common stacks come first.
     *
     * @param earlier a dump of a moment before; without it the CPU counts from each thread's start
     */
    String digest(Optional<ThreadDump> earlier) {
        if (!deadlock.isEmpty()) {
            return String.join("\n", deadlock);
        }
        Map<Long, Long> before = new HashMap<>();
        earlier.ifPresent(dump -> dump.threads.forEach(thread -> before.put(thread.id(), thread.cpuMillis())));
        Map<List<String>, Alike> byStack = new LinkedHashMap<>();
        for (JavaThread thread : threads) {
            boolean runsJava = thread.stack().size() > 1;
            long used = thread.cpuMillis() - before.getOrDefault(thread.id(), 0L);
            if (runsJava && (used > 0 || !IN_EVERY_JVM.contains(thread.name()))) {
                byStack.merge(thread.stack(), new Alike(thread, 1, used), Alike::and);
            }
        }
        List<String> lines = new ArrayList<>();
        lines.add("The JVM found no deadlock. These were the busiest of its " + threads.size()
                + " threads, with their CPU " + (earlier.isPresent() ? "between two dumps:" : "since their start:"));
        byStack.values().stream()
                .sorted(Comparator.comparingLong(Alike::cpuMillis)
                        .thenComparingInt(Alike::count)
                        .reversed())
                .limit(SHOWN_STACKS)
                .forEach(alike -> describe(alike, lines));
        return String.join("\n", lines);
    }

    private static void describe(Alike alike, List<String> lines) {
        List<String> stack = alike.first().stack();
        String others = alike.count() == 1 ? "" : " and " + (alike.count() - 1) + " more";
        lines.add('"' + alike.first().name() + '"' + others + ": " + alike.cpuMillis() + " ms, " + stack.getFirst());
        stack.stream().skip(1).forEach(frame -> lines.add("  " + frame));
    }
}
