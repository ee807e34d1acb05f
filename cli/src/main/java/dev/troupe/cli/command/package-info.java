/** The commands of the launcher. */
@NullMarked
package dev.troupe.cli.command;

import org.jspecify.annotations.NullMarked;
