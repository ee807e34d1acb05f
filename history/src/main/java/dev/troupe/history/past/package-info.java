/** Serves the API as it was at a revision, read-only. */
@NullMarked
package dev.troupe.history.past;

import org.jspecify.annotations.NullMarked;
