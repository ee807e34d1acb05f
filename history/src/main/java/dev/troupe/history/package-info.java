/** Connects the routes of the history to an API server. */
@NullMarked
package dev.troupe.history;

import org.jspecify.annotations.NullMarked;
