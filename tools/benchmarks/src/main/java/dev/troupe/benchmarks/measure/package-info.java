/** Figures: latencies, rates, and the resources that processes use. */
@NullMarked
package dev.troupe.benchmarks.measure;

import org.jspecify.annotations.NullMarked;
