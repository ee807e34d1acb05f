/** The command line's part of history: a client of {@code /troupe/}, and the output formats. */
@NullMarked
package dev.troupe.apicommands.history;

import org.jspecify.annotations.NullMarked;
