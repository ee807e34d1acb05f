package dev.troupe.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.plan.copy.ClusterCopy;
import dev.troupe.plan.report.FindingSubject;
import dev.troupe.plan.report.PlanReporter;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.protocol.simulation.FindingType;
import dev.troupe.workload.plan.Owners;
import dev.troupe.workload.plan.PodFactory;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/** Runs each CronJob of the input once, because its schedule may be days away. */
final class CronJobTrial {
    private CronJobTrial() {}

    /** Returns whether a Job was created. */
    static boolean start(ClusterCopy copy, Set<ResourceKey> changed, PlanReporter report) {
        boolean started = false;
        for (StoredObject cronJob :
                copy.feed().list(FeedFilter.of(Resources.CRON_JOBS)).objects()) {
            if (changed.contains(cronJob.key())
                    && !cronJob.view().at("/spec/suspend").asBoolean()) {
                CompletableFuture<WriteResponse> written = copy.write(job(cronJob, copy.now()));
                if (written.isCompletedExceptionally()) {
                    String refusal =
                            ObjectWriter.refusal(written.exceptionNow()).text();
                    report.add(FindingType.PODS_REFUSED, FindingSubject.of(cronJob), "Error creating job: " + refusal);
                } else {
                    started = true;
                }
            }
        }
        return started;
    }

    private static WriteRequest job(StoredObject cronJob, Instant now) {
        String name = PodFactory.generateName(cronJob.key().name() + '-', ThreadLocalRandom.current());
        ResourceKey key = new ResourceKey(Resources.JOBS, cronJob.key().namespace(), name);
        ObjectNode job = Json.child(Json.child(cronJob.tree(), "spec"), "jobTemplate")
                .put("apiVersion", "batch/v1")
                .put("kind", "Job");
        Json.child(job, "metadata")
                .put("name", name)
                .put("namespace", key.namespace())
                .putArray("ownerReferences")
                .add(Owners.controllerReference("batch/v1", "CronJob", cronJob));
        String controller = "cronjob-controller";
        return new WriteRequest.Create(
                key, job, WriteOptions.internal(UserInfo.controller(controller), controller, now));
    }
}
