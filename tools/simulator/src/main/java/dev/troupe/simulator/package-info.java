/** What all simulators share: a run with its seed, faults and trace, and the search through many seeds. */
@NullMarked
package dev.troupe.simulator;

import org.jspecify.annotations.NullMarked;
