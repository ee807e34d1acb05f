/** The rows of the journal: one entry for each change, with its events and the resulting object. */
@NullMarked
package dev.troupe.protocol.journal;

import org.jspecify.annotations.NullMarked;
