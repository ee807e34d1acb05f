/** Wires the modules into a control node or a worker, and starts and stops them in order. */
@NullMarked
package dev.troupe.nodeprocess;

import org.jspecify.annotations.NullMarked;
