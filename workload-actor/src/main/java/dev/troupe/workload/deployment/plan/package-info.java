/** Decisions about a Deployment: rollouts, scaling, revisions and status. */
@NullMarked
package dev.troupe.workload.deployment.plan;

import org.jspecify.annotations.NullMarked;
