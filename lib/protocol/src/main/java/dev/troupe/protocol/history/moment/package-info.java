/** Reads points in time as people type them, for the commands and for the server. */
@NullMarked
package dev.troupe.protocol.history.moment;

import org.jspecify.annotations.NullMarked;
