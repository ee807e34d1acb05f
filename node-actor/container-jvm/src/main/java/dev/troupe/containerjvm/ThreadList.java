package dev.troupe.containerjvm;

import dev.troupe.api.Failures;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;

/**
 * The platform and virtual threads that {@link VirtualThreads} has read in a limited time. Java 21 tells nothing of their locks. Java 25
 * tells who holds a monitor, but not who holds a lock of {@code java.util.concurrent}.
 *
 * @param gap a sentence about the threads that are missing; empty if none is
 */
record ThreadList(List<JavaThread> threads, boolean hasLocks, String gap) {
    /** The list of a JVM that is too old for virtual threads. */
    static final ThreadList NONE = new ThreadList(List.of(), false, "");

    static final ThreadList LATE = missing("the time ran out");

    private static final int MAX_THREADS = 10_000;

    private static ThreadList missing(String reason) {
        return new ThreadList(List.of(), false, "Virtual threads were not examined, because " + reason + '.');
    }

    static ThreadList take(AttachedJvm jvm, Duration time) throws InterruptedException {
        try {
            if (!VirtualThreads.areSupported(jvm)) {
                return NONE;
            }
            Parser parser = new Parser();
            boolean isComplete = VirtualThreads.read(jvm, time, parser);
            ThreadList list = parser.list(isComplete);
            return isComplete || !list.virtual().isEmpty() ? list : LATE;
        } catch (IOException e) {
            return missing(Failures.text(e));
        }
    }

    List<JavaThread> virtual() {
        return threads.stream().filter(JavaThread::isVirtual).toList();
    }

    private static final class Parser implements VirtualThreads.Lines {
        private final List<JavaThread.Builder> threads = new ArrayList<>();
        private boolean hasLocks;

        @Override
        public boolean accept(String line) {
            Matcher head = VirtualThreads.HEAD.matcher(line);
            if (head.matches()) {
                hasLocks = head.group(4) != null;
                String state = hasLocks ? head.group(4) : "state unknown";
                threads.add(JavaThread.Builder.listed(
                        head.group(2), Long.parseLong(head.group(1)), head.group(3) != null, state));
            } else if (!threads.isEmpty() && !line.isBlank()) {
                threads.getLast().add(hasLocks ? line.strip() : "at " + line.strip());
            }
            return threads.size() <= MAX_THREADS;
        }

        /** The last thread of an incomplete dump may lack some of its lines. */
        ThreadList list(boolean isComplete) {
            return new ThreadList(
                    threads.stream()
                            .limit(isComplete ? threads.size() : Math.max(0, threads.size() - 1))
                            .map(JavaThread.Builder::build)
                            .toList(),
                    hasLocks,
                    isComplete ? "" : "Any further virtual threads were not examined.");
        }
    }
}
