/** The faults for a cluster. */
@NullMarked
package dev.troupe.consistency.fault;

import org.jspecify.annotations.NullMarked;
