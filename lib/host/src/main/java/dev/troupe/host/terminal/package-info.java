/** Keeps what users wrote from acting as commands to the terminal that shows it. */
@NullMarked
package dev.troupe.host.terminal;

import org.jspecify.annotations.NullMarked;
