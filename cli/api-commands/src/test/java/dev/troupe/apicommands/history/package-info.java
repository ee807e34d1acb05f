/** Tests of the output formats of history. */
@NullMarked
package dev.troupe.apicommands.history;

import org.jspecify.annotations.NullMarked;
