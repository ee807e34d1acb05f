/** Tests of the output for terminals. */
@NullMarked
package dev.troupe.host.terminal;

import org.jspecify.annotations.NullMarked;
