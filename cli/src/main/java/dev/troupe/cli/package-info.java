/** The program {@code troupe}: its main method and its list of commands. */
@NullMarked
package dev.troupe.cli;

import org.jspecify.annotations.NullMarked;
