/** Tests of the output for terminals. */
@NullMarked
package dev.troupe.app.terminal;

import org.jspecify.annotations.NullMarked;
