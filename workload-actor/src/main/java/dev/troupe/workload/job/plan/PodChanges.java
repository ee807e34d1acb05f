package dev.troupe.workload.job.plan;

import dev.troupe.workload.plan.PendingPodLimit;
import dev.troupe.workload.plan.PodDeletionOrder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which pods a Job creates or deletes next, including the replacement of failed and deleted pods. One round
 * either creates or deletes, at most {@link #LIMIT} pods.
 *
 * @param discard pods to delete that do not count as failed
 * @param fail pods to delete that count as failed
 * @param retryAfter the delay until more pods can be created, null for none
 */
public record PodChanges(
        List<JobPod> discard,
        List<JobPod> fail,
        List<NewPod> create,
        @Nullable Duration retryAfter) {
    static final PodChanges NONE = new PodChanges(List.of(), List.of(), List.of(), null);

    /** Limits the pods that one round creates, deletes or counts, so that its writes and the status stay small. */
    static final int LIMIT = 500;

    /**
     * A pod to create.
     *
     * @param index its completion index, {@link JobPod#NO_INDEX} for none
     * @param replaced the failed pod with the same index, if failures of each index are counted
     */
    public record NewPod(int index, @Nullable JobPod replaced) {}

    static PodChanges of(JobView view, @Nullable Conclusion conclusion, RetryDelay delay, Instant now) {
        if (conclusion != null) {
            // First the status must contain the conclusion, so that it stays the same without these pods.
            List<JobPod> rest = conclusion.recorded() ? limited(view.active()) : List.of();
            return conclusion.success() ? discard(rest) : new PodChanges(List.of(), rest, List.of(), null);
        }
        JobFacts job = view.job();
        if (job.terminating()) {
            return NONE;
        }
        int wanted = wanted(view);
        List<JobPod> surplus = surplus(view, wanted, now);
        return surplus.isEmpty() ? missing(view, wanted, delay, now) : discard(limited(surplus));
    }

    private static PodChanges discard(List<JobPod> pods) {
        return new PodChanges(pods, List.of(), List.of(), null);
    }

    private static <T> List<T> limited(List<T> list) {
        return list.subList(0, Math.min(list.size(), LIMIT));
    }

    /** The number of pods that should be active. */
    private static int wanted(JobView view) {
        JobFacts job = view.job();
        if (job.suspended()) {
            return 0;
        }
        if (job.completions() == JobFacts.ANY) {
            return view.succeeded() > 0 ? view.active().size() : job.parallelism();
        }
        return Math.max(0, Math.min(job.parallelism(), job.completions() - view.succeeded()));
    }

    private static List<JobPod> surplus(JobView view, int wanted, Instant now) {
        if (fits(view, wanted)) {
            return List.of();
        }
        List<JobPod> surplus = new ArrayList<>();
        List<JobPod> rest = new ArrayList<>();
        Set<Integer> seen = new HashSet<>();
        for (JobPod pod : inOrderOfDeletion(view.active(), now).reversed()) {
            (isNeeded(pod, view, seen) ? rest : surplus).add(pod);
        }
        int more = view.active().size() - surplus.size() - wanted;
        for (int i = 0; i < more; i++) {
            surplus.add(rest.removeLast());
        }
        return surplus;
    }

    /** Usually there is no surplus, and then sorting is not necessary. */
    private static boolean fits(JobView view, int wanted) {
        Set<Integer> seen = new HashSet<>();
        return view.active().size() <= wanted && view.active().stream().allMatch(pod -> isNeeded(pod, view, seen));
    }

    /** @param seen the indexes of other pods that stay */
    private static boolean isNeeded(JobPod pod, JobView view, Set<Integer> seen) {
        // A pod without finalizer was about to be deleted when the controller was interrupted.
        return pod.tracked()
                && view.isValid(pod)
                && !(view.job().indexed() && (view.succeededIndexes().contains(pod.index()) || !seen.add(pod.index())));
    }

    private static List<JobPod> inOrderOfDeletion(List<JobPod> pods, Instant now) {
        Map<String, JobPod> byUid = new HashMap<>();
        pods.forEach(pod -> byUid.put(pod.uid(), pod));
        return PodDeletionOrder.sorted(pods.stream().map(JobPod::summary).toList(), Map.of(), now).stream()
                .map(pod -> byUid.get(pod.uid()))
                .toList();
    }

    private static PodChanges missing(JobView view, int wanted, RetryDelay delay, Instant now) {
        JobFacts job = view.job();
        List<JobPod> waitedFor = view.stopping().stream()
                .filter(pod -> !pod.abandoned()
                        && (job.replacesOnlyFailed() || pod.summary().holdsPlace()))
                .toList();
        int room = PendingPodLimit.room(job.object(), view.active().stream().map(JobPod::summary));
        int count = Math.min(Math.min(LIMIT, room), wanted - view.active().size() - waitedFor.size());
        if (count <= 0) {
            return NONE;
        }
        Duration left = job.limitsIndexes() ? Duration.ZERO : delay.left(now);
        if (left.isPositive()) {
            return new PodChanges(List.of(), List.of(), List.of(), left);
        }
        if (!job.indexed()) {
            NewPod any = new NewPod(JobPod.NO_INDEX, null);
            return new PodChanges(List.of(), List.of(), Collections.nCopies(count, any), null);
        }
        Set<Integer> taken = view.activeIndexes();
        waitedFor.forEach(pod -> taken.add(pod.index()));
        taken.remove(JobPod.NO_INDEX);
        IndexRanges done = view.succeededIndexes().and(view.failedIndexes()).and(taken);
        return indexed(view, done.missing(count, job.completions()), now);
    }

    private static PodChanges indexed(JobView view, List<Integer> indexes, Instant now) {
        Map<Integer, JobPod> failed = new HashMap<>();
        view.awaitingReplacement().forEach(pod -> failed.put(pod.index(), pod));
        List<NewPod> create = new ArrayList<>();
        Duration soonest = null;
        for (int index : indexes) {
            JobPod replaced = failed.get(index);
            Duration left = replaced == null ? Duration.ZERO : RetryDelay.left(replaced, now);
            if (!left.isPositive()) {
                create.add(new NewPod(index, replaced));
            } else if (soonest == null || left.compareTo(soonest) < 0) {
                soonest = left;
            }
        }
        return new PodChanges(List.of(), List.of(), create, soonest);
    }
}
