/** A copy of the cluster in memory, on which the real controllers run in simulated time. */
@NullMarked
package dev.troupe.plan.copy;

import org.jspecify.annotations.NullMarked;
