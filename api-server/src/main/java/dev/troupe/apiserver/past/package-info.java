/** Serves the API as it was at a revision, read-only. */
@NullMarked
package dev.troupe.apiserver.past;

import org.jspecify.annotations.NullMarked;
