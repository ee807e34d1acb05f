/** Data and decisions of the scheduler: nodes in arrays, the queue of pods, the cycle that selects a node. */
@NullMarked
package dev.troupe.placement;

import org.jspecify.annotations.NullMarked;
