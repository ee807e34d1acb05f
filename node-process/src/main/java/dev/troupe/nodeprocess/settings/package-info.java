/** Reads and checks a node's settings. */
@NullMarked
package dev.troupe.nodeprocess.settings;

import org.jspecify.annotations.NullMarked;
