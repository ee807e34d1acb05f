package dev.troupe.workload.job.plan;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.view.ContainerStatusView;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.api.view.PodView;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.workload.plan.PodSummary;
import java.time.Instant;

/**
 * The fields of a pod that the controller of its Job needs, parsed once for each change.
 *
 * @param tracked whether it has the finalizer, so it is not counted yet
 * @param index its completion index, {@link #NO_INDEX} without a valid one
 * @param failures how many pods of the same index failed before it
 * @param ignoredFailures how many more failed without counting
 * @param restarts the restarts of all its containers
 * @param abandoned it is terminating, and no node will report its end any more
 * @param endedAt when it finished or was deleted; for other pods when it was created
 * @param failure empty unless it has failed or is terminating
 */
public record JobPod(
        PodSummary summary,
        boolean tracked,
        int index,
        int failures,
        int ignoredFailures,
        int restarts,
        boolean abandoned,
        Instant endedAt,
        PodFailure failure) {
    /** The finalizer of pods that are not counted in the status of their Job yet. */
    public static final String FINALIZER = "batch.kubernetes.io/job-tracking";

    static final String INDEX = "batch.kubernetes.io/job-completion-index";
    static final String FAILURES = "batch.kubernetes.io/job-index-failure-count";
    static final String IGNORED_FAILURES = "batch.kubernetes.io/job-index-ignored-failure-count";
    static final int NO_INDEX = -1;

    public static JobPod of(StoredObject object) {
        PodView pod = object.asPod();
        PodSummary summary = PodSummary.of(object);
        ObjectMetaView metadata = pod.metadata();
        int restarts = 0;
        for (ContainerStatusView container : pod.status().allContainerStatuses()) {
            restarts += container.restartCount();
        }
        boolean over = summary.terminating() || summary.finished();
        return new JobPod(
                summary,
                metadata.finalizers().contains(FINALIZER),
                number(metadata, INDEX, NO_INDEX),
                number(metadata, FAILURES, 0),
                number(metadata, IGNORED_FAILURES, 0),
                restarts,
                summary.terminating() && metadata.deletionGracePeriodSeconds() == 0,
                over ? PodEnd.of(pod, summary.createdAt()) : summary.createdAt(),
                over && !summary.phase().equals("Succeeded") ? PodFailure.of(pod.status()) : PodFailure.NONE);
    }

    private static int number(ObjectMetaView metadata, String name, int otherwise) {
        String text = metadata.annotation(name);
        try {
            return Math.max(Integer.parseInt(text), otherwise);
        } catch (NumberFormatException e) {
            return otherwise;
        }
    }

    public ResourceKey key() {
        return summary.key();
    }

    public String uid() {
        return summary.uid();
    }

    public boolean active() {
        return summary.active();
    }

    boolean succeeded() {
        return summary.phase().equals("Succeeded");
    }

    /** Whether it was deleted, but its containers may still run. */
    boolean stopping() {
        return summary.terminating() && !summary.finished();
    }

    /** Whether it has ended without success. A terminating pod counts as such unless the Job waits for its end. */
    boolean failed(JobFacts job) {
        return summary.phase().equals("Failed") || (stopping() && (abandoned || !job.replacesOnlyFailed()));
    }

    /** Whether it is finished and counted, so that nothing depends on it any more. */
    public boolean settled() {
        return summary.finished() && !tracked;
    }

    /** All failures of its index before it, for the delay of the next attempt. */
    int allFailures() {
        return failures + ignoredFailures;
    }
}
