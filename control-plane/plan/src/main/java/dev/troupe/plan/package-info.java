/** Plans: makes a change in a simulated copy of the cluster, with the caller's rights. */
@NullMarked
package dev.troupe.plan;

import org.jspecify.annotations.NullMarked;
