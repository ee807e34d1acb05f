package dev.troupe.workload.cronjob.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Timestamps;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.workload.job.plan.JobFacts;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A Job of a CronJob.
 *
 * @param scheduled whether the controller created it; users can create others with {@code kubectl create job --from}
 * @param end {@code Complete} or {@code Failed}, empty while it runs
 */
public record OwnJob(
        ResourceKey key,
        String uid,
        long revision,
        boolean scheduled,
        boolean terminating,
        String end,
        @Nullable Instant startedAt,
        @Nullable Instant completedAt) {

    public static OwnJob of(StoredObject object) {
        JobFacts job = JobFacts.of(object);

        return new OwnJob(
                object.key(),
                object.header().uid(),
                object.revision(),
                ObjectMetaView.of(job.tree()).annotations().containsKey(CronJobFacts.SCHEDULED),
                object.header().terminating(),
                job.finished() ? Json.text(job.end(), "type") : "",
                job.startTime(),
                Timestamps.parse(Json.text(job.status(), "completionTime")));
    }

    boolean running() {
        return end.isEmpty();
    }

    /** The entry in {@code status.active}. */
    ObjectNode reference() {
        return Json.object()
                .put("apiVersion", "batch/v1")
                .put("kind", "Job")
                .put("name", key.name())
                .put("namespace", key.namespace())
                .put("resourceVersion", Long.toString(revision))
                .put("uid", uid);
    }
}
