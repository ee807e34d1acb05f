/** The faults of local clusters, their repair, and {@code troupe chaos serve}. */
@NullMarked
package dev.troupe.cli.chaos;

import org.jspecify.annotations.NullMarked;
