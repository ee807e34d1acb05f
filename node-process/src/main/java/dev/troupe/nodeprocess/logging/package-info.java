/** The format of a node's log. */
@NullMarked
package dev.troupe.nodeprocess.logging;

import org.jspecify.annotations.NullMarked;
