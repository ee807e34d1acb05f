/** Tests of the output formats of history. */
@NullMarked
package dev.troupe.cli.history;

import org.jspecify.annotations.NullMarked;
