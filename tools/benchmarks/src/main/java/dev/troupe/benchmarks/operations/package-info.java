/** Measures what the users of a site and a database see while their cluster is operated. */
@NullMarked
package dev.troupe.benchmarks.operations;

import org.jspecify.annotations.NullMarked;
