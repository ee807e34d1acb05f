package dev.troupe.workload.cronjob.plan;

import dev.troupe.api.cron.CronSchedule;
import dev.troupe.api.cron.CronSyntaxException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What to do with a CronJob now.
 *
 * @param delete Jobs to delete before the start of the next one
 * @param start the due time of the Job to start, null for none
 * @param events what to tell the user
 * @param again when to reconcile again without a change, null for never
 */
public record CronJobPlan(
        List<OwnJob> delete,
        @Nullable Instant start,
        List<Event> events,
        @Nullable Duration again) {

    /** An event about the CronJob. */
    public record Event(String type, String reason, String message) {}

    /**
     * @param jobs those that the CronJob controls
     * @param scheduleSince when its schedule last changed: the new one does not apply to earlier times
     */
    public static CronJobPlan decide(
            CronJobFacts cronJob, Collection<OwnJob> jobs, Instant scheduleSince, Instant now) {
        List<Event> events = new ArrayList<>();
        List<OwnJob> delete = new ArrayList<>(JobHistory.surplus(cronJob, jobs));
        CronSchedule schedule = cronJob.object().header().terminating()
                        || cronJob.spec().path("suspend").asBoolean()
                ? null
                : schedule(cronJob, events);
        if (schedule == null) {
            return new CronJobPlan(delete, null, events, null);
        }
        DueTime due = DueTime.of(cronJob, schedule, scheduleSince, now);
        if (due.tooMany()) {
            events.add(new Event(
                    "Warning",
                    "TooManyMissedTimes",
                    "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew"));
        }
        Instant next = schedule.next(now);
        if (next == null && due.time() == null) {
            events.add(new Event(
                    "Warning",
                    "InvalidSchedule",
                    "invalid schedule: " + cronJob.schedule() + " : this date does not occur within five years"));
        }
        Instant start = due.time() == null ? null : start(cronJob, due.time(), jobs, delete, events);
        return new CronJobPlan(delete, start, events, next == null ? null : Duration.between(now, next));
    }

    private static @Nullable CronSchedule schedule(CronJobFacts cronJob, List<Event> events) {
        ZoneId zone = cronJob.zone();
        if (zone == null) {
            String name = cronJob.spec().path("timeZone").toString();
            events.add(new Event("Warning", "UnknownTimeZone", "invalid timeZone: " + name + ": unknown time zone"));
            return null;
        }
        try {
            return CronSchedule.parse(cronJob.schedule(), zone);
        } catch (CronSyntaxException e) {
            events.add(new Event(
                    "Warning",
                    "UnparseableSchedule",
                    "unparseable schedule: \"" + cronJob.schedule() + "\" : " + e.text()));
            return null;
        }
    }

    /** The policy for concurrent Jobs decides whether the due one may start. */
    private static @Nullable Instant start(
            CronJobFacts cronJob, Instant due, Collection<OwnJob> jobs, List<OwnJob> delete, List<Event> events) {
        List<OwnJob> running =
                jobs.stream().filter(job -> job.running() && job.scheduled()).toList();
        if (jobs.stream().anyMatch(job -> job.key().equals(cronJob.jobAt(due)))) {
            // It was created, but the status does not show it yet.
            return due;
        }
        switch (cronJob.concurrency()) {
            case "Forbid" -> {
                if (!running.isEmpty()) {
                    events.add(new Event(
                            "Normal",
                            "JobAlreadyActive",
                            "Not starting job because prior execution is running and concurrency policy is Forbid"));
                    return null;
                }
            }
            case "Replace" -> running.stream().filter(job -> !job.terminating()).forEach(delete::add);
            default -> {}
        }
        return due;
    }
}
