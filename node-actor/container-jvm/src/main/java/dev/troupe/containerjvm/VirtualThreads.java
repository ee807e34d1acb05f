package dev.troupe.containerjvm;

import dev.troupe.api.Failures;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs {@code Thread.dump_to_file}, the only command that shows all virtual threads. The application goes on meanwhile, so each thread is
 * seen at another moment.
 */
final class VirtualThreads {
    /** The groups are a thread's id, its name, the mark of a virtual one, and its state. Java 21 gives no state. */
    static final Pattern HEAD = Pattern.compile("#(\\d{1,18}) \"(.*)\"( virtual)?(?: ([A-Z_]{1,20}) \\S+)?");

    private static final String COMMAND = "Thread.dump_to_file";
    private static final int BUFFER_CHARS = 64 << 10;

    private VirtualThreads() {}

    interface Lines {
        /** Returns whether more lines are wanted. */
        boolean accept(String line) throws IOException;
    }

    static boolean areSupported(AttachedJvm jvm) throws IOException {
        return jvm.run("help " + COMMAND).contains("-overwrite");
    }

    /**
     * Reads the lines of the dump, which begins with platform threads. Returns whether it has read all.
     *
     * @param time is checked after each line, so a JVM that writes nothing blocks this until it is interrupted
     */
    static boolean read(AttachedJvm jvm, Duration time, Lines lines) throws IOException, InterruptedException {
        long start = System.nanoTime();
        try (DumpPipes pipes = new DumpPipes(jvm.tmp())) {
            InputStream in =
                    new BufferedInputStream(Channels.newInputStream(pipes.open().main()));
            try (InputStream answer = jvm.send(COMMAND + " -overwrite " + pipes.path())) {
                FutureTask<String> end = new FutureTask<>(() -> awaitEnd(answer, pipes));
                Thread.ofPlatform().daemon().name("thread-dump").start(end);
                for (String line = ThreadDump.nextLine(in); line != null; line = ThreadDump.nextLine(in)) {
                    if (!lines.accept(line) || System.nanoTime() - start > time.toNanos()) {
                        return false;
                    }
                }
                String result = end.get();
                if (!result.startsWith("0\nCreated")) {
                    throw new IOException(
                            "the JVM has not finished their dump: " + StackTop.shortened(result.replace('\n', ' ')));
                }
                return true;
            } catch (ExecutionException e) {
                throw new IOException(Failures.text(e), e);
            }
        }
    }

    private static String awaitEnd(InputStream answer, DumpPipes pipes) throws IOException {
        try {
            return AttachedJvm.text(answer);
        } finally {
            pipes.closeWriters();
        }
    }

    /** Appends the virtual threads with their whole stacks, and a last line if some are missing. */
    static void copy(AttachedJvm jvm, DumpFile to, long maxBytes, Duration time)
            throws IOException, InterruptedException {
        Copy copy = new Copy(to, maxBytes);
        try {
            if (areSupported(jvm) && !read(jvm, time, copy)) {
                copy.text.append("\nMore virtual threads are left out, because their dump is limited to "
                        + (maxBytes >> 20) + " MiB and " + time.toSeconds() + " s.\n");
            }
        } catch (IOException e) {
            copy.text.append("\nVirtual threads are missing, because " + Failures.text(e) + ".\n");
        }
        copy.flush();
    }

    private static final class Copy implements Lines {
        private final StringBuilder text = new StringBuilder();
        private final DumpFile to;
        private final long maxBytes;
        private boolean isVirtual;

        Copy(DumpFile to, long maxBytes) {
            this.to = to;
            this.maxBytes = maxBytes;
        }

        @Override
        public boolean accept(String line) throws IOException {
            Matcher head = HEAD.matcher(line);
            if (head.matches()) {
                isVirtual = head.group(3) != null;
            }
            if (isVirtual) {
                text.append(line).append('\n');
            }
            if (text.length() > BUFFER_CHARS) {
                flush();
            }
            return to.bytes() < maxBytes;
        }

        void flush() throws IOException {
            byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
            text.setLength(0);
            to.append(Channels.newChannel(new ByteArrayInputStream(bytes)), Long.MAX_VALUE);
        }
    }
}
