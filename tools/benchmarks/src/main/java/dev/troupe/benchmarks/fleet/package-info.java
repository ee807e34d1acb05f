/** Many workers in a few JVMs. Their containers are simulated; their agents and all that they send are real. */
@NullMarked
package dev.troupe.benchmarks.fleet;

import org.jspecify.annotations.NullMarked;
