/** The same work on the same machine without Troupe, for comparison. */
@NullMarked
package dev.troupe.benchmarks.peer;

import org.jspecify.annotations.NullMarked;
