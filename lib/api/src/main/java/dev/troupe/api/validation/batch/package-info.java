/** The rules for Jobs and CronJobs. */
@NullMarked
package dev.troupe.api.validation.batch;

import org.jspecify.annotations.NullMarked;
