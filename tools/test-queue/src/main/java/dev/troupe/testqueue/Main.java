package dev.troupe.testqueue;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The part of {@code ./troupe test} that follows the build. Its working directory is the checkout. */
public final class Main {
    private static final int MAX_FAILURES_SHOWN = 5;
    private static final int MAX_LINES_SHOWN = 40;
    private static final int MAX_LINES_IN_SUMMARY = 8;
    private static final int MAX_LINE_LENGTH = 400;

    private final Path checkout;
    private final PrintStream out;
    private final long began = System.nanoTime();
    private final BlockingQueue<Ended> ends = new LinkedBlockingQueue<>();

    private record Ended(TestJob job, Path logs, long began, int exitCode) {}

    Main(Path checkout, PrintStream out) {
        this.checkout = checkout;
        this.out = out;
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> ProcessHandle.current().children().forEach(JobSession::end)));
        System.exit(new Main(Path.of("").toAbsolutePath(), System.out).run(new TestOptions(List.of(args))) ? 0 : 1);
    }

    /** Returns whether the tests have passed. */
    boolean run(TestOptions options) throws IOException, InterruptedException {
        List<TestClass> classes = TestClass.all(checkout);
        List<String> changed = new ArrayList<>();
        for (String base : options.values("--changed")) {
            changed.addAll(ChangedFiles.since(checkout, base));
        }
        TestSelection selection = TestSelection.of(options, TestGroup.all(checkout), classes, changed);
        if (!selection.unknownAmong(classes).isEmpty()) {
            out.println("no module has the test classes " + selection.unknownAmong(classes));
            return false;
        }
        out.print(selection.describe());
        return options.has("--list")
                || run(
                        selection,
                        TestJob.of(classes.stream().filter(selection::includes).toList()));
    }

    private boolean run(TestSelection selection, List<TestJob> jobs) throws IOException, InterruptedException {
        Path logs = Files.createTempDirectory(Files.createDirectories(checkout.resolve("target")), "tests-");
        out.println("The output of the tests goes to " + logs);
        JobQueue queue = new JobQueue(jobs, Runtime.getRuntime().availableProcessors());
        JobResult total = JobResult.NOTHING;
        for (int done = 1; done <= jobs.size(); done++) {
            for (TestJob job : queue.take()) {
                Path own = logs.resolve(job.name());
                long now = System.nanoTime();
                new TestJvm(checkout, selection)
                        .start(job, own, job.load() == TestJob.Load.BACKGROUND && !queue.isDrained())
                        .onExit()
                        .thenAccept(jvm -> ends.add(new Ended(job, own, now, jvm.exitValue())));
            }
            if (done > 1 && queue.isDrained()) {
                ProcessHandle.current().children().forEach(JobSession::promote);
            }
            Ended ended = awaitAnEnd(queue);
            JobResult result = ended.job().isCommand()
                    ? JobResult.ofCommand(ended.job(), ended.logs(), ended.exitCode())
                    : JobResult.read(ended.logs(), ended.exitCode());
            out.printf(
                    "%s [%d/%d] %s took %s (%s)%n",
                    since(began),
                    done,
                    jobs.size(),
                    ended.job().name(),
                    since(ended.began()).strip(),
                    result.count());
            if (!result.failures().isEmpty()) {
                explain(result, ended.logs());
            }
            total = total.plus(result);
        }
        total.failures().forEach(failed -> {
            out.println("FAILED " + failed.test() + "; the logs are in " + failed.logs());
            failed.cause().lines().limit(MAX_LINES_IN_SUMMARY).forEach(this::quote);
        });
        out.println(total.count());
        return total.isGreen();
    }

    private Ended awaitAnEnd(JobQueue queue) throws InterruptedException {
        Ended ended;
        while ((ended = ends.poll(1, TimeUnit.MINUTES)) == null) {
            out.println(since(began) + " running: " + String.join(", ", queue.running()));
        }
        queue.ended(ended.job());
        return ended;
    }

    /** Of a run in CI, often only this output is left. */
    private void explain(JobResult result, Path logs) throws IOException {
        result.failures().stream().limit(MAX_FAILURES_SHOWN).forEach(failed -> {
            out.println("FAILED " + failed.test());
            failed.cause().lines().limit(MAX_LINES_SHOWN).forEach(this::quote);
        });
        Path file = logs.resolve(TestJvm.OUTPUT);
        List<String> output = new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                .lines()
                .toList();
        long before =
                output.stream().takeWhile(line -> !line.endsWith(":: FAILED")).count();
        out.println("Around the first failure in " + file);
        output.stream()
                .skip(Math.max(0, before - MAX_LINES_SHOWN))
                .limit(2 * MAX_LINES_SHOWN)
                .forEach(this::quote);
    }

    private void quote(String line) {
        out.println("    " + line.substring(0, Math.min(line.length(), MAX_LINE_LENGTH)));
    }

    private static String since(long nanos) {
        Duration time = Duration.ofNanos(System.nanoTime() - nanos);
        return "%2d:%02d".formatted(time.toMinutes(), time.toSecondsPart());
    }
}
