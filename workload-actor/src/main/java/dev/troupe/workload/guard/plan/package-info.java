/** The decisions of the rollout guard. */
@NullMarked
package dev.troupe.workload.guard.plan;

import org.jspecify.annotations.NullMarked;
