/** Queries on the journal's history: earlier states, events, verification, backup. */
@NullMarked
package dev.troupe.protocol.history;

import org.jspecify.annotations.NullMarked;
