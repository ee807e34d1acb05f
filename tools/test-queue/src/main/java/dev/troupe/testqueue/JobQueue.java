package dev.troupe.testqueue;

import java.util.ArrayList;
import java.util.List;

/** Decides which jobs run together. */
final class JobQueue {
    private final int budget;
    private final List<TestJob> waiting;
    private final List<TestJob> running = new ArrayList<>();

    JobQueue(List<TestJob> jobs, int cores) {
        this.waiting = new ArrayList<>(jobs);
        this.budget = 100 * cores;
    }

    /** The jobs that fit now, which then count as running. One that exceeds the budget starts when nothing else runs. */
    List<TestJob> take() {
        List<TestJob> taken = new ArrayList<>();
        for (TestJob job : waiting) {
            long used = running.stream().mapToLong(each -> each.load().percent).sum();
            boolean early =
                    job.startsNodes() && running.stream().anyMatch(each -> each.load() == TestJob.Load.PREPARATION);
            if (!early && (used == 0 || used + job.load().percent <= budget)) {
                running.add(job);
                taken.add(job);
            }
        }
        waiting.removeAll(taken);
        return taken;
    }

    void ended(TestJob job) {
        running.remove(job);
    }

    List<String> running() {
        return running.stream().map(TestJob::name).toList();
    }

    /** Whether only jobs of the background are left. */
    boolean isDrained() {
        return waiting.isEmpty() && running.stream().allMatch(job -> job.load() == TestJob.Load.BACKGROUND);
    }
}
