/** The client of {@code troupe plan}: its input, its request, and its report as text. */
@NullMarked
package dev.troupe.apicommands.simulation;

import org.jspecify.annotations.NullMarked;
