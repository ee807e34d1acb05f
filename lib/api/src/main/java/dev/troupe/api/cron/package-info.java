/** Schedules of CronJobs: the syntax and the times of the Go library {@code robfig/cron} v3, which Kubernetes uses. */
@NullMarked
package dev.troupe.api.cron;

import org.jspecify.annotations.NullMarked;
