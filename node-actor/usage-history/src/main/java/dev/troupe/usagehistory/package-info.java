/** Keeps the readings of a node for a week. */
@NullMarked
package dev.troupe.usagehistory;

import org.jspecify.annotations.NullMarked;
